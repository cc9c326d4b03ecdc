/// @file service.hpp
/// A service of a template: what it runs, how many, where, and when it counts as healthy (behaviour P7).
/// Promise: a health check or scale policy that was read is written back unchanged.
#pragma once

#include <map>

#include "harness/catalog/problem.hpp"

namespace skidpad::catalog {

/// What becomes of a container that is unhealthy.
enum class UnhealthyStrategy {
  none,
  recreate,
  recreate_on_quorum  ///< only while a quorum of the others is healthy
};

/// All times in milliseconds, as templates give them.
struct HealthCheck {
  std::optional<std::int64_t> port, interval, response_timeout, healthy_threshold, unhealthy_threshold, initializing_timeout,
      reinitializing_timeout;
  std::string name;
  std::string request_line;  ///< "GET /healthz HTTP/1.0"; "": it is enough that the port answers
  std::optional<UnhealthyStrategy> strategy;
  std::optional<std::int64_t> quorum;
  friend bool operator==(const HealthCheck&, const HealthCheck&) = default;
};

struct ScalePolicy {
  std::optional<std::int64_t> least, most, increment;
  friend bool operator==(const ScalePolicy&, const ScalePolicy&) = default;
};

/// Where containers may run, from a label such as io.rancher.scheduler.affinity:host_label_soft: etcd=true
struct Affinity {
  std::string kind;  ///< host_label, container_label, container
  bool is_soft = false;
  bool is_negated = false;
  std::string value;
  friend bool operator==(const Affinity&, const Affinity&) = default;
};

struct Service {
  std::string name;
  std::string image;
  std::optional<std::int64_t> scale;
  std::optional<ScalePolicy> scale_policy;
  std::optional<HealthCheck> health_check;
  std::map<std::string, std::string> labels;
  std::vector<Affinity> affinities;
  std::vector<std::string> sidekicks;  ///< services whose containers run beside each of its own
  bool is_global = false;              ///< one on every host
  bool starts_once = false;
  bool retains_ip = false;
};

HealthCheck read_health_check(const YamlValue& map, const std::string& file, const std::string& path, Problems& problems);
ScalePolicy read_scale_policy(const YamlValue& map, const std::string& file, const std::string& path, Problems& problems);
YamlValue to_yaml(const HealthCheck& check);
YamlValue to_yaml(const ScalePolicy& policy);

/// Reads the services of a compose file of version 1 or 2, and merges them with those from earlier files. The later file wins.
void read_services(const YamlValue& compose, const std::string& file, std::vector<Service>& services, Problems& problems);
/// Checks what needs all files together: that each sidekick is a service.
void check_services(const std::vector<Service>& services, const std::string& file, Problems& problems);

/// "GET /healthz on port 80 every 2 s", "3 (1 more at a time, at least 1)"
std::string describe(const HealthCheck& check);
std::string describe_scale(const Service& service);

}  // namespace skidpad::catalog
