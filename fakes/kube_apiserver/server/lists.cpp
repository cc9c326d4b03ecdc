#include "fakes/kube_apiserver/server/lists.hpp"

#include "fakes/kube_apiserver/api/conversion.hpp"
#include "fakes/kube_apiserver/api/protobuf.hpp"
#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "fakes/kube_apiserver/server/answers.hpp"
#include "fakes/kube_apiserver/server/conversion_webhook.hpp"
#include "fakes/kube_apiserver/server/revision_data.hpp"
#include "fakes/kube_apiserver/server/selection.hpp"
#include "fakes/kube_apiserver/server/table.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::text_at;

/// `{"kind":"Pod","apiVersion":"v1",` is left out of list items.
void append_item(std::string& body, const std::string& encoded) {
  const std::size_t at = encoded.find("\"metadata\":");
  if (at == std::string::npos) {
    body += encoded;
    return;
  }
  body += '{';
  body.append(encoded, at, std::string::npos);
}

constexpr std::size_t chunk_bytes_max = 64 * 1024;
constexpr runtime::Duration bookmark_interval = std::chrono::minutes(1);
/// Events have no watch cache: their bookmarks come no oftener than etcd reports its progress.
constexpr runtime::Duration bookmark_interval_of_events = std::chrono::minutes(10);
constexpr runtime::Duration bookmark_lead = std::chrono::seconds(2);

/// A client that goes away while nothing happens must not leave its watch behind.
Task<void> notice_disconnect(runtime::Event& disconnected, runtime::Event* const& wake) {
  co_await disconnected.wait();
  wake->notify_all();
}

/// When the definition of a kind changes, the watches of it end, and their clients list anew.
Task<void> notice_redefinition(Store& store, const Resource& resource, runtime::Event& wake, bool& redefined) {
  for (;;) {
    const auto now = CustomResources::of(store).find(resource.group, resource.version, resource.plural);
    redefined = !now || now->custom->issue != resource.custom->issue;
    if (redefined) break;
    co_await store.stream("/registry/apiextensions.k8s.io/customresourcedefinitions/").changed().wait();
  }
  wake.notify_all();
}

}  // namespace

Task<Answer> Lists::list(Request& request) {
  const Resource& resource = *request.resource;
  const ListOptions options = read_list_options(request, false);
  const Selection selection = co_await select_objects(context_, request, options);
  const std::vector<ObjectPtr>& chosen = selection.objects;
  const Json& metadata = selection.metadata;
  const bool plain = request.representation.type == MediaType::json && request.representation.shown == Shown::object && !stored_differently(resource) && !query_has(request.query, "pretty");
  if (plain) {
    Answer answer;
    std::size_t size_bytes = 256;
    for (const ObjectPtr& object : chosen) size_bytes += object->encoded().size() + 1;
    answer.body.reserve(size_bytes);
    answer.body.append("{\"kind\":\"").append(resource.list_kind).append("\",\"apiVersion\":\"").append(resource.api_version()).append("\",\"metadata\":");
    answer.body.append(metadata.dump()).append(",\"items\":[");
    for (std::size_t i = 0; i < chosen.size(); ++i) {
      if (i > 0) answer.body += ',';
      if (resource.custom) {
        answer.body += chosen[i]->encoded();
      } else {
        append_item(answer.body, chosen[i]->encoded());
      }
    }
    answer.body += "]}\n";
    answer.content_type = "application/json";
    co_return answer;
  }
  check_form(request, resource.list_kind, true);
  std::vector<Json> converted;
  for (const ObjectPtr& object : chosen) converted.push_back(in_version(request, object->value()));
  if (request.representation.shown == Shown::table) {
    std::vector<const Json*> rows;
    for (const Json& object : converted) rows.push_back(&object);
    Json table = make_table(resource, rows, query_value(request.query, "includeObject"), request.representation.table_version, context_.runtime.wall_now());
    table["metadata"] = metadata;
    co_return encode_answer(request, table, 200);
  }
  Json items = Json::array();
  const bool partial = request.representation.shown == Shown::partial_metadata;
  for (Json& object : converted) {
    if (partial) {
      items.push_back(partial_metadata(object, request.representation.table_version));
      continue;
    }
    if (!resource.custom) {
      object.erase("kind");
      object.erase("apiVersion");
    }
    items.push_back(std::move(object));
  }
  if (partial && items.empty()) items = nullptr;
  Json answer = {{"kind", partial ? "PartialObjectMetadataList" : resource.list_kind},
                 {"apiVersion", partial ? "meta.k8s.io/" + request.representation.table_version : resource.api_version()},
                 {"metadata", metadata},
                 {"items", std::move(items)}};
  Answer encoded = encode_answer(request, answer, 200);
  for (const ObjectPtr& object : chosen) show_data_as_sent(request, encoded.body, object->value());
  co_return encoded;
}

Task<void> Lists::watch(Request& request, runtime::HttpResponder& responder, bool& streamed) {
  const Resource& resource = *request.resource;
  const ListOptions options = read_list_options(request, true);
  const std::string prefix = request.scope_prefix();
  EventStream& events = context_.store.stream(resource.storage_prefix());
  const bool everything = options.everything();
  const bool plain = request.representation.type == MediaType::json && request.representation.shown == Shown::object && !stored_differently(resource);
  const auto is_selected = [&](const ObjectPtr& object) {
    if (everything) return true;
    return stored_differently(resource) ? selected(options, in_version(request, object->value()), resource) : selected(options, object->value(), resource);
  };
  bool first_table = true;
  const auto shown = [&](const Json& stored) {
    Json object = in_version(request, stored);
    if (request.representation.shown == Shown::partial_metadata) return partial_metadata(object, request.representation.table_version);
    if (request.representation.shown == Shown::table) {
      Json table = make_table(resource, {&object}, query_value(request.query, "includeObject"), request.representation.table_version, context_.runtime.wall_now());
      table["metadata"]["resourceVersion"] = text_at(object, {"metadata", "resourceVersion"});
      if (!std::exchange(first_table, false)) table["columnDefinitions"] = nullptr;
      return table;
    }
    return object;
  };
  const bool binary = request.representation.type == MediaType::protobuf;
  const auto line_of = [&](const char* type, const Json& object) {
    if (binary) return encode_watch_frame(type, object).value_or("");
    return std::string("{\"type\":\"") + type + "\",\"object\":" + encode_object(object) + "}\n";
  };
  const auto line_of_stored = [&](const char* type, const Json& stored) {
    std::string line = line_of(type, shown(stored));
    show_data_as_sent(request, line, stored);
    return line;
  };
  const auto bookmark_of = [&](bool initial) {
    Json object = {{"kind", resource.kind}, {"apiVersion", resource.api_version()}, {"metadata", {{"resourceVersion", std::to_string(std::max<Revision>(context_.store.revision(), 1))}, {"creationTimestamp", nullptr}}}};
    if (initial) {
      const std::string blueprint = "{\"kind\":\"" + resource.list_kind + "\",\"apiVersion\":\"" + resource.api_version() + "\",\"metadata\":{},\"items\":null}\n";
      object["metadata"]["annotations"] = {{"k8s.io/initial-events-end", "true"}, {"kubernetes.io/initial-events-list-blueprint", runtime::base64_encode(blueprint)}};
    }
    if (resource.type != nullptr) canonicalise(object, *resource.type, nullptr);
    if (request.representation.shown == Shown::partial_metadata) object = partial_metadata(object, request.representation.table_version);
    return line_of("BOOKMARK", object);
  };

  std::string pending;
  std::uint64_t position = 0;
  std::optional<ApiError> refusal;
  const bool initial_events = options.send_initial_events.value_or(false);
  const bool synthetic = options.version.empty() || options.version == "0";
  const bool newest_only = options.send_initial_events && !*options.send_initial_events && synthetic;
  if (synthetic || initial_events) {
    if (options.version.empty()) {
      (void)co_await context_.store.wait_until_fresh();
    } else if (options.version != "0") {
      co_await context_.store.wait_until_reached(std::stoll(options.version));
    }
    position = events.end_position();
    if (!newest_only) {
      const std::vector<ObjectPtr> present = context_.store.cached_list(prefix);
      co_await convert_ahead(context_, request, present);
      for (const ObjectPtr& object : present) {
        if (!is_selected(object)) continue;
        pending += plain ? "{\"type\":\"ADDED\",\"object\":" + object->encoded() + "}\n" : line_of_stored("ADDED", object->value());
      }
    }
    if (initial_events && options.bookmarks) pending += bookmark_of(true);
  } else {
    const Revision revision = std::stoll(options.version);
    if (resource.plural == "events" && co_await context_.store.is_compacted(revision)) {
      refusal = expired("The resourceVersion for the provided watch is too old.");
    } else if (const Revision known_after = std::max(events.complete_after(), resource.custom ? resource.custom->revision : 0); revision < known_after) {
      refusal = expired("too old resource version: " + std::to_string(revision) + " (" + std::to_string(known_after) + ")");
    } else {
      position = events.position_after(revision);
    }
  }

  runtime::HttpHeaders headers;
  add_common_headers(request, headers);
  headers.add("Content-Type", binary ? "application/vnd.kubernetes.protobuf;stream=watch" : "application/json");
  streamed = true;
  if (audit_ != nullptr && request.audit) audit_->write("ResponseStarted", *request.audit, request.info, request.http, 200, "");
  auto started = co_await responder.start_stream(200, std::move(headers));
  if (!started) co_return;
  if (refusal) {
    (void)co_await responder.write_chunk(line_of("ERROR", refusal->status()));
    (void)co_await responder.end_stream();
    co_return;
  }
  Revision not_before = synthetic ? 0 : std::stoll(options.version);
  const bool repeats = position < events.end_position() && events.at(position).revision == not_before;  // see position_after()
  if (repeats) --not_before;
  const runtime::Instant now = context_.runtime.now();
  runtime::Duration timeout = std::chrono::seconds(options.timeout_seconds);
  if (options.timeout_seconds <= 0) {
    timeout = context_.random.between(context_.options.min_request_timeout, context_.options.min_request_timeout * 2);
  }
  const runtime::Instant deadline = now + timeout;
  const bool cached = resource.plural != "events";
  const auto next_bookmark = [&](runtime::Instant time) {
    if (!cached) return time + bookmark_interval_of_events;
    const runtime::Instant last = deadline - bookmark_lead;
    return last > time ? std::min(time + bookmark_interval, last) : time + bookmark_interval;
  };
  runtime::Instant bookmark_due = next_bookmark(now);
  std::int64_t& running = context_.metrics.longrunning[resource.plural];
  struct Leaving {
    std::int64_t& count;
    ~Leaving() { --count; }
  } leaving{running};
  ++running;
  bool redefined = false;
  const std::string node = selected_node(resource, options);
  runtime::Event node_changed;
  runtime::Event* wake = &events.changed();
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup side(stop);
  side.spawn("notice_disconnect", notice_disconnect(responder.disconnected(), wake));
  if (resource.custom) side.spawn("notice_redefinition", notice_redefinition(context_.store, resource, events.changed(), redefined));

  for (;;) {
    while (position < events.end_position() && pending.size() < chunk_bytes_max) {
      if (position < events.first_position()) break;
      if (resource.custom && resource.custom->conversions && events.at(position).object->key().compare(0, prefix.size(), prefix) == 0) {
        const std::vector<ObjectPtr> states = {events.at(position).object, events.at(position).previous};
        resource.custom->conversions->forget();
        co_await convert_ahead(context_, request, states);
        if (position < events.first_position()) break;
      }
      const StoreEvent& event = events.at(position++);
      if (event.revision <= not_before || event.object->key().compare(0, prefix.size(), prefix) != 0) continue;
      EventType type = event.type;
      if (!everything) {
        const bool is_in = event.type != EventType::deleted && is_selected(event.object);
        const bool was_in = event.previous && is_selected(event.previous);
        if (!is_in && !was_in) continue;
        type = is_in ? (was_in ? EventType::modified : EventType::added) : EventType::deleted;
      }
      context_.metrics.watch_event(resource.group, resource.version, resource.kind);
      if (plain) {
        pending += event.line(type);
      } else {
        const bool left = type == EventType::deleted && event.type != EventType::deleted;
        const Json object = left ? event.previous->at_revision(event.revision)->value() : event.object->value();
        pending += line_of_stored(type == EventType::added ? "ADDED" : type == EventType::modified ? "MODIFIED" : "DELETED", object);
      }
    }
    if (!pending.empty()) {
      auto written = co_await responder.write_chunk(std::exchange(pending, {}));
      if (!written) co_return;
      continue;
    }
    if (position < events.first_position()) break;  // fell behind: the client lists again
    if (responder.disconnected().is_set()) co_return;
    if (position < events.end_position()) continue;
    if (redefined) break;
    const runtime::Instant time = context_.runtime.now();
    if (time >= deadline) break;
    if (options.bookmarks && time >= bookmark_due) {
      bookmark_due = next_bookmark(time);
      if (context_.store.revision() >= not_before) pending = bookmark_of(false);
      continue;
    }
    const runtime::Instant due = options.bookmarks ? std::min(deadline, bookmark_due) : deadline;
    if (!node.empty() && context_.store.is_large()) wake = &node_changed;
    if (wake == &node_changed) position = co_await events.wait_for_node(node, node_changed, context_.runtime, due);
    else co_await wake->wait_until(context_.runtime, due);
  }
  (void)co_await responder.end_stream();
}

}  // namespace skidpad::fakes::kube_apiserver
