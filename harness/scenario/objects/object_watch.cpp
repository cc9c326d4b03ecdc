#include "harness/scenario/objects/object_watch.hpp"

#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/objects/readiness.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

ObjectWatch::ObjectWatch(RunContext& run) : run_(run), kinds_(*run.admin), tasks_(run.background) {}

Task<runtime::Result<std::size_t>> ObjectWatch::add(ObjectCheck check, Duration patience) {
  CompiledCheck compiled;
  try {
    compiled = compile_check(check, run_.plan.workload_namespace);
  } catch (const UsageError& error) {  // a file has changed since the scenario was loaded
    co_return runtime::Error(runtime::ErrorCode::invalid, error.what());
  }
  co_return co_await add(std::move(compiled), patience);
}

Task<runtime::Result<std::size_t>> ObjectWatch::add(CompiledCheck check, Duration patience) {
  const Instant due = run_.runtime.now() + patience;
  std::vector<client::ResourceType> types;
  for (const ObjectRule& rule : check.rules) {
    auto type = co_await kinds_.resolve(rule.kind, rule.api_version);
    while (!type && run_.runtime.now() < due) {
      co_await run_.runtime.sleep_for(1s);
      type = co_await kinds_.resolve(rule.kind, rule.api_version);
    }
    if (!type) co_return runtime::Error(type.error().code, (rule.origin.empty() ? "" : rule.origin + ": ") + type.error().message);
    types.push_back(type.value());
  }
  const std::size_t id = checks_.size();
  if (id == 0) tasks_.spawn("fresh objects", keep_fresh());
  Followed& followed = checks_.emplace_back();
  followed.across_rules = std::move(check.across_rules);
  for (std::size_t i = 0; i < types.size(); ++i) {
    auto& [tally, objects] = followed.rules.emplace_back(RuleTally(std::move(check.rules[i]), types[i]), nullptr);
    objects = &subscribe(id, tally, types[i]);
  }
  for (const auto& rule : followed.rules) co_await rule.second->settled().wait();
  co_return id;
}

std::optional<std::size_t> ObjectWatch::add_corrected(std::size_t original,
                                                      const std::function<std::optional<Json>(const Json&)>& correct) {
  const std::size_t id = checks_.size();
  for (const auto& [known, source] : checks_.at(original).rules) {
    if (!known.rule().test || (known.type() != client::types::pods && known.type().group != "apps")) continue;
    ObjectRule rule = known.rule();
    rule.test = [test = rule.test, correct](const Json& object) {
      const std::optional<Json> corrected = correct(object);
      TestOutcome outcome = test(corrected ? *corrected : object);
      if (corrected) outcome.why = "has an outdated status, and is " + readiness_of(*corrected).message;
      return outcome;
    };
    if (checks_.size() == id) checks_.emplace_back();
    auto& [tally, objects] = checks_.back().rules.emplace_back(RuleTally(std::move(rule), known.type()), nullptr);
    objects = &subscribe(id, tally, known.type());
  }
  return checks_.size() == id ? std::nullopt : std::optional(id);
}

void ObjectWatch::test_again(std::size_t id) {
  for (auto& rule : checks_.at(id).rules) rule.first.test_again();
}

LiveObjects& ObjectWatch::subscribe(std::size_t id, RuleTally& tally, const client::ResourceType& type) {
  const ObjectRule& rule = tally.rule();
  Source& source = sources_[type.path(rule.namespace_name) + "?" + rule.selector];
  if (!source.objects) {
    client::ListOptions which;
    which.namespace_name = rule.namespace_name;
    which.label_selector = rule.selector;
    source.objects = std::make_unique<LiveObjects>(*run_.admin, type, which);
    source.objects->on_change = [this, &source](const std::vector<std::string>& keys, bool after_list) { tell(source, keys, after_list); };
    tasks_.spawn("watch " + type.plural, source.objects->run());
  }
  source.readers.emplace(rule.name, std::pair(id, &tally));
  const client::Store& store = source.objects->store();
  if (!rule.name.empty() && (!type.namespaced() || !rule.namespace_name.empty())) {
    tally.set(client::make_key(rule.namespace_name, rule.name), store.find(rule.namespace_name, rule.name));
    return *source.objects;
  }
  for (const auto& [key, object] : store.objects()) {
    if (rule.name.empty() || rule.name == client::name_of(*object)) tally.set(key, object);
  }
  return *source.objects;
}

void ObjectWatch::tell(const Source& source, const std::vector<std::string>& keys, bool after_list) const {
  std::set<std::size_t> touched;
  for (const std::string& key : keys) {
    for (const std::string& name : {std::string(), client::split_key(key).name}) {
      for (auto [reader, end] = source.readers.equal_range(name); reader != end; ++reader) {
        reader->second.second->set(key, source.objects->store().find(key));
        touched.insert(reader->second.first);
      }
    }
  }
  if (!on_change) return;
  if (after_list) {
    for (const auto& [name, reader] : source.readers) touched.insert(reader.first);
  }
  for (const std::size_t id : touched) on_change(id);
}

Holding ObjectWatch::holding(std::size_t id) const {
  if (tasks_.running_count() == 0) return {.known = false, .holds = false, .observed = "the watch has ended"};
  const Followed& check = checks_.at(id);
  std::optional<Holding> unread;
  std::vector<client::ObjectPointer> firsts;
  Holding result;
  for (const auto& [tally, objects] : check.rules) {
    firsts.push_back(tally.first());
    if (objects->trouble().empty()) {
      result = tally.holding();
    } else {
      unread = {
          .known = false, .holds = false, .observed = tally.title() + " (cannot be read: " + runtime::printable(objects->trouble()) + ")"};
    }
    if (!result.holds) return result;
  }
  if (unread) return *unread;
  for (const auto& test : check.across_rules) {
    if (const std::string wrong = test(firsts); !wrong.empty()) return {.holds = false, .observed = runtime::printable(wrong)};
  }
  if (check.rules.size() > 1) result.observed += " and " + std::to_string(check.rules.size() - 1) + " more";
  return result;
}

Task<void> ObjectWatch::confirm() {
  if (tasks_.stop().stop_requested()) co_return co_await tasks_.join();  // rethrows the error that ended the tasks
  for (const auto& source : sources_) source.second.objects->refresh();
  for (const auto& source : sources_) co_await source.second.objects->settled().wait();
}

Task<void> ObjectWatch::keep_fresh() {
  const auto health = [this] { return std::pair(run_.view->etcd().healthy, run_.view->api_servers().healthy); };
  for (;;) {
    const auto before = health();
    const Instant due = run_.runtime.now() + (run_.view->is_api_sound() ? Duration(5min) : run_.plan.timers.node_monitor_grace_period / 2);
    while (health() == before && run_.runtime.now() < due) co_await run_.runtime.sleep_for(250ms);
    for (const auto& source : sources_) source.second.objects->refresh();
  }
}

}  // namespace skidpad::scenario
