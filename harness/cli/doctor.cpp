#include "harness/cli/doctor.hpp"

#include <sys/statvfs.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include "harness/cli/assets.hpp"
#include "harness/cli/kind/kind_needs.hpp"
#include "harness/driver/process/host_features.hpp"
#include "harness/driver/process/package_advice.hpp"
#include "harness/runtime/printable.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
constexpr std::uint64_t disk_free_min_bytes = 1ULL << 30;

enum class Need { required, useful };

class Report {
 public:
  void line(const std::string& what, bool good, const std::string& detail, const std::string& fix, Need need) {
    std::printf("%-8s %-26s %s", good ? "ok" : need == Need::required ? "missing" : "limited", what.c_str(), runtime::printable(detail).c_str());
    if (!good && !fix.empty()) std::printf("; fix: %s", runtime::printable(fix).c_str());
    std::printf("\n");
    if (!good && need == Need::required) code_ = 1;
  }
  int code() const { return code_; }

 private:
  int code_ = 0;
};

}  // namespace

std::string busy_host() {
  const unsigned cores = std::thread::hardware_concurrency();
  double load = 0;
  if (::getloadavg(&load, 1) != 1 || load <= 2.0 * cores) return "";
  char text[160];
  std::snprintf(text, sizeof text, "this host is busy (load %.0f on %u cores): components may miss their timers, and a failure may be the host's", load, cores);
  return text;
}

int doctor(const Installation& installation, const std::string& assets) {
  Report report;
  const std::string etcd = find_etcd();
  report.line("etcd", !etcd.empty(), etcd.empty() ? "no etcd server on PATH" : etcd, driver::process::install_advice("etcd"), Need::required);
  const std::string kubectl = find_on_path("kubectl");
  report.line("kubectl", !kubectl.empty(), kubectl.empty() ? "not on PATH; clusters work, `kubectl` does not" : kubectl, driver::process::install_advice("kubectl"), Need::useful);
  const bool installed = installation.programs_folder != installation.bin_directory;
  for (const auto& [name, component] : programs_of(installation).components) {
    if (name == "etcd") continue;
    const bool there = fs::exists(component.executable);
    report.line(name, there, component.executable, installed ? "install skidpad again" : "./dev build", Need::required);
  }
  report.line("scenarios", !installation.scenario_folder.empty(), installation.scenario_folder.empty() ? "not found" : installation.scenario_folder,
              "run from the checkout", Need::required);
  const auto features = driver::process::detect();
  for (const auto& trial : features.all) {
    std::string detail = trial.reason;
    if (!trial.available && !trial.loses.empty()) detail += " (without it: " + trial.loses + ")";
    report.line(std::string(name(trial.feature)), trial.available, detail, trial.fix, Need::useful);
  }
  struct statvfs space {};
  const bool known = ::statvfs(".", &space) == 0;
  const std::uint64_t free_bytes = known ? static_cast<std::uint64_t>(space.f_bavail) * space.f_frsize : 0;
  report.line("disk", free_bytes >= disk_free_min_bytes, std::to_string(free_bytes >> 20) + " MiB free here", "free 1 GiB", Need::required);
  const std::string busy = busy_host();
  report.line("time", busy.empty(), busy.empty() ? "this host has cores to spare" : busy, "run it alone", Need::useful);
  const std::string obstacle = driver::process::why_no_cluster_starts();
  if (!obstacle.empty()) report.line("host", false, obstacle, "use --driver sim", Need::required);
  constexpr std::size_t usual_kind_nodes = 6;
  const std::vector<KindNeed> for_kind = kind_needs(usual_kind_nodes);
  for (const KindNeed& need : for_kind) report.line(need.name, need.is_met, need.detail, need.fix, Need::useful);
  const bool has_kind = std::ranges::all_of(for_kind, [](const KindNeed& need) { return need.is_met || !need.stops_creation; });
  const char* isolation = features.why_not_isolated().empty() ? "full isolation" : "loopback addresses only";
  std::printf("driver sim: ok; driver process: %s; driver kind: %s\n", obstacle.empty() ? isolation : "unavailable", has_kind ? "ok" : "unavailable");
  for (const std::string& limit : features.limits(features.best_isolation())) std::printf("limit: %s\n", limit.c_str());
  const int unusable = assets.empty() ? 0 : tell_assets(assets);
  return std::max(report.code(), unusable);
}

}  // namespace skidpad::cli
