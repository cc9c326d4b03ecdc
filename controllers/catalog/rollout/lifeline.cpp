#include "controllers/catalog/rollout/lifeline.hpp"

#include "controllers/catalog/cluster_template.hpp"
#include "harness/client/machines/template_flags.hpp"

namespace skidpad::controllers::catalog {
namespace {

using runtime::text_at;

bool is_note_of(const Json& note, const RolloutProgress& progress) {
  return text_at(note, {"goal"}) == progress.goal && text_at(note, {"step"}) == progress.step;
}

}  // namespace

Json Lifeline::read() const {
  const auto text = client_.runtime().disk().read(path_);
  const auto note = runtime::parse_json(text ? text.value() : "");
  return note && note.value().is_object() ? note.value() : Json();
}

Result<void> Lifeline::prepare(const RolloutInput& in, const RolloutProgress& progress) {
  const bool is_etcd = progress.step == "roll etcd";
  if (in.direction != Direction::forward || (!is_etcd && progress.step != "release" && progress.step != "roll kube-apiserver") ||
      is_note_of(read(), progress)) {
    return runtime::success();
  }
  const Part before = in.other.part(is_etcd ? "etcd" : "kube-apiserver");
  const std::vector<std::string> nodes = in.cluster.nodes_of(is_etcd ? templates::Plane::etcd : templates::Plane::orchestration);
  if (nodes.size() > (is_etcd ? 2 : 1) || before.gates.front().flags == in.goal.part(before.name).gates.front().flags) {
    return runtime::success();
  }
  const Json note = {{"goal", progress.goal},    {"step", progress.step}, {"service", before.service},
                     {"component", before.name}, {"nodes", nodes},        {"flags", before.gates.front().flags}};
  return client_.runtime().disk().write_atomically(path_, note.dump());
}

std::string Lifeline::failure(const RolloutProgress& progress) const {
  const Json note = read();
  if (!is_note_of(note, progress) || !runtime::bool_at(note, {"pulled"})) return "";
  return text_at(note, {"service"}) + ": with its new flags, the API was away for " + runtime::format_go_duration(patience_);
}

runtime::Task<void> Lifeline::run() {
  runtime::Runtime& runtime = client_.runtime();
  for (runtime::Instant answered = runtime.now();;) {
    co_await runtime.sleep_for(patience_ / 60);
    const Json note = read();
    if (note.is_null()) {
      answered = runtime.now();
      continue;
    }
    const auto object = co_await client_.get(types::cluster_templates, "", object_name);
    if (object) {
      answered = runtime.now();
      if (!is_note_of(note, status_of(object.value()).rollout.value_or(RolloutProgress())) && read() == note) {
        (void)runtime.disk().remove(path_);
      }
    } else if (runtime.now() - answered >= patience_) {
      const auto pulled = co_await pull(note);
      runtime.log().warning("flags_taken_back",
                            {{"component", text_at(note, {"component"})}, {"error", pulled ? "" : pulled.error().message}});
      if (pulled) answered = runtime.now();
    }
  }
}

runtime::Task<Result<void>> Lifeline::pull(Json note) {
  note["pulled"] = true;
  CO_TRY(client_.runtime().disk().write_atomically(path_, note.dump()));
  client::machines::PodProgram program("");
  program.template_flags = client::machines::flags_in(note["flags"]);
  const std::string component = text_at(note, {"component"});
  const std::vector<std::string> nodes = client::machines::flags_in(note["nodes"]);
  for (const std::string& node : nodes) {
    const auto exchanged = co_await provider_.exchange_static_pod(node, component, program);
    if (!exchanged) co_return exchanged.error();
  }
  co_return runtime::success();
}

}  // namespace skidpad::controllers::catalog
