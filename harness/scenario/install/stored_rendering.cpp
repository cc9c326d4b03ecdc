#include "harness/scenario/install/stored_rendering.hpp"

#include "harness/runtime/real/stored_work.hpp"

namespace skidpad::scenario {
namespace {

std::string stamps_of_sources(const std::vector<std::filesystem::path>& files) {
  std::string stamps;
  for (const std::filesystem::path& file : files) stamps += runtime::file_stamp(file);
  return stamps;
}

std::string stamps_of_sources(const Rendered& rendered) {
  return stamps_of_sources(rendered.sources) + stamps_of_sources(rendered.secret_sources);
}

Json stored_form_of(const Rendered& rendered) {
  Json stored = {{"stamps", stamps_of_sources(rendered)}, {"remote", rendered.has_remote_source}};
  for (const std::filesystem::path& file : rendered.sources) stored["sources"].push_back(file.string());
  for (const std::filesystem::path& file : rendered.secret_sources) stored["secret_sources"].push_back(file.string());
  for (const Manifest& manifest : rendered.manifests) {
    stored["manifests"].push_back(Json::array({manifest.object, manifest.file, manifest.line}));
  }
  return stored;
}

/// None if a source has changed since.
std::optional<Rendered> recall_rendering(Json stored) {
  Rendered rendered{.has_remote_source = runtime::bool_at(stored, {"remote"})};
  for (const Json& file : stored["sources"]) rendered.sources.emplace_back(file.get<std::string>());
  for (const Json& file : stored["secret_sources"]) rendered.secret_sources.emplace_back(file.get<std::string>());
  if (stored["stamps"] != stamps_of_sources(rendered)) return std::nullopt;
  for (Json& one : stored["manifests"]) {
    rendered.manifests.push_back({std::move(one[0]), one[1].get<std::string>(), one[2].get<std::size_t>()});
  }
  return rendered;
}

}  // namespace

runtime::Result<Rendered> render_or_recall(std::string key, const std::vector<std::filesystem::path>& files, Rendering kind,
                                           const std::function<runtime::Result<Rendered>()>& render) {
  key += stamps_of_sources(files);
  std::optional<runtime::StoredWork> work(key);
  Json stored = work->find();
  if (work->place().empty() || stored.contains("varies")) {
    work.reset();  // other runs need not wait for this rendering
    return render();
  }
  if (auto recalled = recall_rendering(std::move(stored))) return std::move(*recalled);
  TRY(Rendered rendered, render());
  stored = stored_form_of(rendered);
  if (kind == Rendering::may_vary) {
    runtime::wait_for_another_second();
    TRY(const Rendered again, render());
    if (stored_form_of(again) != stored) stored = {{"varies", true}};
  }
  work->keep(stored);
  return rendered;
}

}  // namespace skidpad::scenario
