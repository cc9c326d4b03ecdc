/// @file events.hpp
/// What the watchers of a self-hosted control plane record. Unless it says otherwise, an event is recorded when something in it changes.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::self_hosting {

using history::EventFields;
using history::TypedEvent;

/// Recorded once, when a self-hosted control plane has come up or was given up.
struct Bootstrapped : TypedEvent {
  static constexpr std::string_view kind = "bootstrap";
  std::string error;  ///< "" if it has come up
  void fields(EventFields& f) { f.field("error", error); }
};

/// Where the temporary API server of skidpad-bootstrap listens.
inline constexpr std::string_view temporary_port = "6440";

/// From a machine's process table. Subject: its node.
struct ApiServers : TypedEvent {
  static constexpr std::string_view kind = "api_servers";
  std::map<std::string, std::int64_t> ports;  ///< API servers by port; empty while the machine cannot be read
  void fields(EventFields& f) { f.required("ports", ports); }
};

/// Subject: a control plane node.
struct Pivot : TypedEvent {
  static constexpr std::string_view kind = "pivot";
  std::int64_t temporary = 0;  ///< how many static pods of the temporary control plane are on the node
  /// The node's own API server is Ready. While there is a temporary one, so are its controller-manager, scheduler and checkpointer.
  bool ready = false;
  runtime::Duration since_last_look{};  ///< set only when the temporary control plane has just left
  void fields(EventFields& f) {
    f.required("temporary", temporary), f.field("ready", ready), f.milliseconds("since_last_look_ms", since_last_look);
  }
};

/// From the files on a node. Subject: NAMESPACE/POD of the parent.
struct Checkpoint : TypedEvent {
  static constexpr std::string_view kind = "checkpoint";
  std::string node;
  /// The parent's state: ready (and so is a checkpointer on its node), there, bound (no kubelet has noticed it yet), gone, unseen (no API
  /// server answers) or unknown (only a copy was seen).
  std::string parent;
  std::string copy;  ///< none, inactive or active
  /// Of the Secrets and ConfigMaps that the parent mounts: none, partial, stale, surplus (old versions beside them) or whole.
  std::string data;
  std::vector<std::string> flaws;  ///< of the copy
  std::int64_t running = -1;  ///< processes of its program; -1 if unknown or no checkpointer runs
  bool ready = false;  ///< the parent is Ready, but no checkpointer on its node is
  bool leaves = false;
  void fields(EventFields& f) {
    f.field("node", node), f.required("parent", parent), f.required("copy", copy), f.field("data", data), f.field("flaws", flaws),
        f.field("running", running), f.sparse("ready", ready), f.sparse("leaves", leaves);
  }
  bool is_parent_there() const { return parent == "ready" || parent == "there" || parent == "bound"; }
};

/// These take a parent as "NAMESPACE/POD". A checkpointer's own copy always runs: nothing else would start it after a power cut.
inline bool is_api_server(std::string_view pod) { return pod.starts_with("kube-system/kube-apiserver-"); }
inline bool is_checkpointer(std::string_view pod) { return pod.find("/pod-checkpointer") != std::string_view::npos; }

/// Recorded once, after the recovery: leftover static copies of pods, stand-ins, and files of a temporary control plane.
struct RunningCopies : TypedEvent {
  static constexpr std::string_view kind = "running_copies";
  std::vector<std::string> copies;
  void fields(EventFields& f) { f.required("copies", copies); }
};

/// The member list while etcd moves from the cluster's bootstrap member into pods.
struct EtcdHandover : TypedEvent {
  static constexpr std::string_view kind = "etcd_handover";
  static constexpr std::string_view first_member = "bootstrap";
  static constexpr std::string_view workload = "handover";  ///< the traffic that goes on meanwhile
  struct Member {
    std::string name;
    bool voter = false, started = false;
    void fields(EventFields& f) { f.field("name", name), f.field("voter", voter), f.field("started", started); }
  };
  std::vector<Member> members;
  bool led_by_first = false;
  void fields(EventFields& f) { f.required("members", members), f.sparse("led_by_first", led_by_first); }
};

/// What a server showed in a new TLS handshake, made every second. Subject: the server.
struct CertificateShown : TypedEvent {
  static constexpr std::string_view kind = "certificate";
  std::int64_t begins = 0, ends = 0;  ///< its validity period, in seconds of run time
  std::string error;  ///< why the handshake failed
  std::string node;  ///< earlier releases did not record it
  void fields(EventFields& f) { f.sparse("node", node), f.sparse("begins", begins), f.sparse("ends", ends), f.sparse("error", error); }
};

/// Subject: a control plane node.
struct OpenSecrets : TypedEvent {
  static constexpr std::string_view kind = "open_secrets";
  std::vector<std::string> files;  ///< keys and Secrets that users other than root could read
  void fields(EventFields& f) { f.required("files", files); }
};

/// skidpad-bootstrap was run by hand. Subject: the drill's name.
struct BootstrapperDrill : TypedEvent {
  static constexpr std::string_view kind = "bootstrapper_drill";
  std::string wanted;  ///< done or refused
  std::int64_t exit_code = -1;  ///< -1 if it never ended
  std::string said;  ///< its log
  std::vector<std::string> names;  ///< what a refusal must name
  std::vector<std::string> wrong;  ///< what was found amiss afterwards
  void fields(EventFields& f) {
    f.required("wanted", wanted), f.field("exit_code", exit_code), f.field("said", said), f.field("names", names), f.field("wrong", wrong);
  }
};

}  // namespace skidpad::suites::self_hosting
