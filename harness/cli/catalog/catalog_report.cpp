#include "harness/cli/catalog/catalog_report.hpp"

#include <algorithm>
#include <ostream>
#include <set>

#include "harness/catalog/default_rendering.hpp"
#include "harness/cli/gate/signing.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"

namespace skidpad::cli {
namespace {

using catalog::Question;
using catalog::Service;
using catalog::TemplateVersion;

using Row = std::vector<std::string>;

std::size_t width_of(std::string_view text) {
  return static_cast<std::size_t>(
      std::count_if(text.begin(), text.end(), [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }));
}

/// Each column is as wide as its content, except the last, which has no fixed width.
void print_rows(std::vector<Row> rows, std::ostream& out, std::size_t indent = 0) {
  std::vector<std::size_t> widths;
  for (Row& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t at = 0; at < row.size(); ++at) {
      row[at] = runtime::printable(row[at].empty() ? "-" : row[at]);
      widths[at] = std::max(widths[at], width_of(row[at]));
    }
  }
  for (const Row& row : rows) {
    out << std::string(indent, ' ');
    for (std::size_t at = 0; at < row.size(); ++at) {
      out << row[at] << (at + 1 < row.size() ? std::string(widths[at] - width_of(row[at]) + 2, ' ') : "");
    }
    out << "\n";
  }
}

std::string managers_of(const TemplateVersion& version) {
  if (version.manager_least.empty() && version.manager_most.empty()) return "any";
  return version.manager_least + ".." + version.manager_most;
}

/// For a version that has a verdict. Signatures are not checked here, because no key was given.
std::optional<catalog::VerdictTrouble> doubt_about_verdict(const TemplateVersion& version) {
  return version.verdict.empty() ? std::nullopt : catalog::trouble_with_verdict(version, {}, wall_now());
}

catalog::Problems problems_with_verdict(const TemplateVersion& version) {
  const auto doubt = doubt_about_verdict(version);
  if (!doubt) return {};
  const std::string what =
      doubt->is_edited
          ? "was edited after its verdict, which is about other files; expected the files that were published, or a new verdict"
          : doubt->what;
  return {{version.folder, 0, "", what, doubt->is_expired}};
}

std::string state_of(const TemplateVersion& version) {
  std::vector<std::string> states;
  const auto doubt = doubt_about_verdict(version);
  if (doubt) states.push_back(doubt->is_edited ? "edited after its verdict" : doubt->what);
  const auto mistakes =
      std::count_if(version.problems.begin(), version.problems.end(), [](const catalog::Problem& problem) { return !problem.is_warning; });
  if (version.withdrawn) states.push_back("withdrawn: " + *version.withdrawn);
  else if (mistakes > 0) states.push_back(std::to_string(mistakes) + (mistakes == 1 ? " mistake" : " mistakes"));
  if (states.empty() && !version.verdict.empty()) return "has a verdict";
  return runtime::joined(states, "; ");
}

std::string answer_of(const Question& question) {
  std::string text(catalog::to_text(question.type));
  if (!question.options.empty()) text += " (" + runtime::joined(question.options, ", ") + ")";
  if (question.least || question.most) {
    text += " from " + (question.least ? std::to_string(*question.least) : "any") + " to " +
            (question.most ? std::to_string(*question.most) : "any");
  }
  return text;
}

void print_questions(const std::vector<Question>& questions, std::ostream& out) {
  std::vector<Row> rows{{"QUESTION", "ANSWER", "DEFAULT", "ABOUT"}};
  for (const Question& question : questions) {
    const std::string initial = question.initial.empty() ? (question.required ? "(required)" : "")
                                : question.is_secret()   ? "(secret)"
                                                         : question.initial;
    rows.push_back({question.variable, answer_of(question), initial.size() > 40 ? initial.substr(0, 37) + "..." : initial, question.label});
  }
  out << "\n";
  if (questions.empty()) {
    out << "It asks nothing.\n";
  } else {
    print_rows(std::move(rows), out);
  }
}

void print_services(const std::vector<Service>& services, std::ostream& out) {
  std::vector<Row> rows{{"SERVICE", "SCALE", "IMAGE", "HEALTH CHECK"}};
  for (const Service& service : services) {
    rows.push_back({service.name, catalog::describe_scale(service), service.image,
                    service.health_check ? catalog::describe(*service.health_check) : ""});
  }
  out << "\n";
  print_rows(std::move(rows), out);
  std::vector<Row> places;
  for (const Service& service : services) {
    if (!service.sidekicks.empty()) places.push_back({service.name, "runs together with " + runtime::joined(service.sidekicks, ", ")});
    for (const catalog::Affinity& affinity : service.affinities) {
      places.push_back({service.name, std::string(affinity.is_soft ? "should" : "must") + (affinity.is_negated ? " not" : "") + " run " +
                                          (affinity.kind.starts_with("host") ? "on hosts with " : "beside containers with ") +
                                          affinity.value});
    }
  }
  if (!places.empty()) out << "\n";
  print_rows(std::move(places), out);
}

}  // namespace

int print_templates(const catalog::Catalog& catalog, std::ostream& out) {
  std::vector<Row> rows{{"NAME", "VERSIONS", "USUAL VERSION", "CATEGORY", "TITLE"}};
  for (const catalog::Template& each : catalog.templates) {
    const TemplateVersion* usual = each.usual();
    rows.push_back({each.base.empty() ? each.id : each.base + "*" + each.id, std::to_string(each.versions.size()),
                    usual == nullptr ? "" : usual->version, each.category, each.name});
  }
  print_rows(std::move(rows), out);
  for (const catalog::Template& each : catalog.templates) {
    for (const TemplateVersion& version : each.versions) {
      for (const catalog::Problem& problem : problems_with_verdict(version)) {
        if (!problem.is_warning) runtime::print_line(out, "warning: " + catalog::to_text(problem));
      }
    }
  }
  out.flush();
  return 0;
}

int print_versions(const catalog::Template& source, std::ostream& out) {
  std::vector<Row> rows{{"NUMBER", "VERSION", "MANAGER", "UPGRADE FROM", "STATE"}};
  for (auto version = source.versions.rbegin(); version != source.versions.rend(); ++version) {
    rows.push_back({version->number, version->version, managers_of(*version),
                    version->upgrade_from.empty() ? "any older" : version->upgrade_from, state_of(*version)});
  }
  print_rows(std::move(rows), out);
  out.flush();
  return 0;
}

int print_version(const TemplateVersion& version, std::ostream& out) {
  print_rows({{"Template", version.name + " " + version.version},
              {"Folder", version.folder},
              {"Manager", managers_of(version)},
              {"Upgrade from", version.upgrade_from.empty() ? "any older version" : version.upgrade_from},
              {"Kubernetes", version.release()},
              {"About", version.description}},
             out);
  if (version.withdrawn) out << "Withdrawn: " << runtime::printable(*version.withdrawn) << "\n";
  print_questions(version.questions, out);
  catalog::Problems problems = version.problems;
  const catalog::Rendered usual = catalog::render_with_defaults(version, problems);
  print_services(usual.services, out);
  for (catalog::Problem& problem : problems_with_verdict(version)) problems.push_back(std::move(problem));
  for (const catalog::Problem& problem : problems) {
    out << (problem.is_warning ? "\nwarning: " : "\nerror: ") << runtime::printable(catalog::to_text(problem));
  }
  if (!problems.empty()) out << "\n";
  out.flush();
  return catalog::has_errors(problems) ? 1 : 0;
}

int print_problems(const catalog::Catalog& catalog, std::ostream& out) {
  std::size_t errors = 0, warnings = 0, versions = 0;
  std::set<std::string> told;  // invalid YAML is reported by each reader; print it once
  const auto print = [&](const catalog::Problems& problems) {
    for (const catalog::Problem& problem : problems) {
      const std::string line = runtime::printable(catalog::to_text(problem));
      if (!told.insert(line).second) continue;
      ++(problem.is_warning ? warnings : errors);
      out << (problem.is_warning ? "warning: " : "error: ") << line << "\n";
    }
  };
  for (const catalog::Template& each : catalog.templates) {
    print(each.problems);
    for (const TemplateVersion& version : each.versions) {
      ++versions;
      print(version.problems);
      print(catalog::try_answers(version));
      print(problems_with_verdict(version));
    }
  }
  const auto count = [](std::size_t number, const std::string& word) {
    return std::to_string(number) + " " + word + (number == 1 ? "" : "s");
  };
  out << count(catalog.templates.size(), "template") << ", " << count(versions, "version") << ": " << count(errors, "error") << ", "
      << count(warnings, "warning") << "\n";
  out.flush();
  return errors > 0 ? 1 : 0;
}

int print_offers(const std::vector<catalog::Offer>& offers, std::ostream& out) {
  std::vector<Row> rows{{"VERSION", "OFFERED", "WHY NOT"}};
  for (const catalog::Offer& offer : offers) {
    const std::string& version = offer.version->version;
    rows.push_back({version.empty() ? offer.version->folder : version, offer.is_offered() ? "yes" : "no", offer.why});
  }
  print_rows(std::move(rows), out);
  out.flush();
  return 0;
}

}  // namespace skidpad::cli
