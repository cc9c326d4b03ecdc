#include "harness/explore/real/explorer.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

#include "harness/explore/agenda.hpp"
#include "harness/explore/real/round.hpp"

namespace skidpad::explore {

using std::chrono::steady_clock;

namespace {

[[noreturn]] void work(const ExploreOptions& options, const Round& round, const std::optional<ExperimentResult>& as_written, int out,
                       pid_t parent) {
  if (!ends_at_once(options)) ::setpgid(0, 0);  // Ctrl-C reaches the parent alone: a second signal would leave the cluster behind
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent) ::_exit(1);
  const Tell tell = [out](const Json& line) {
    const std::string text = line.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
    std::string_view rest = text;
    while (!rest.empty()) {
      const ssize_t written = ::write(out, rest.data(), rest.size());
      if (written < 0 && errno == EINTR) continue;
      if (written <= 0) ::_exit(1);
      rest.remove_prefix(static_cast<std::size_t>(written));
    }
  };
  try {
    run_round(options, round, as_written, tell);
  } catch (const std::exception& error) {
    tell({{"not_tried", error.what()}});
  }
  ::_exit(0);
}

/// The process of a round, and the part of its next line that has been read so far.
struct Worker {
  Round round;
  pid_t process = -1;
  int descriptor = -1;
  std::string text;
  bool is_told_to_end = false;
};

Worker start_worker(const ExploreOptions& options, const Round& round, const std::optional<ExperimentResult>& as_written) {
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) throw std::runtime_error(std::string("no pipe: ") + std::strerror(errno));
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child < 0) throw std::runtime_error(std::string("no process can be started: ") + std::strerror(errno));
  if (child == 0) work(options, round, as_written, ends[1], parent);
  ::close(ends[1]);
  return {.round = round, .process = child, .descriptor = ends[0]};
}

class Explorer {
 public:
  using Progress = std::function<void(const Exploration& so_far, const Finding* found)>;

  Explorer(const ExploreOptions& options, const Progress& progress)
      : options_(options),
        progress_(progress),
        agenda_(options.scenarios, options.unvaried, options.seed),
        runs_(options.folder + "/runs.jsonl") {}

  Exploration run() && {
    auto told = steady_clock::now();
    for (;;) {
      const bool is_over = steady_clock::now() - begun_ >= options_.time || options_.stop_requested() ||
                           (options_.runs_max > 0 && all_.runs >= options_.runs_max);
      const bool is_hopeless = all_.runs == all_.undecided.size() && rounds_ended_ >= 3 * options_.scenarios.size();
      while (!is_over && !is_hopeless && workers_.size() < options_.workers) {
        std::optional<Round> round = agenda_.next();
        if (!round) break;
        begin(std::move(*round));
      }
      if (workers_.empty()) break;
      listen(is_over);
      all_.seconds = seconds();
      if (steady_clock::now() - told < std::chrono::seconds(1)) continue;
      told = steady_clock::now();
      progress_(all_, nullptr);
    }
    for (const Finding& finding : all_.findings) {
      if (!is_final(finding)) progress_(all_, &finding);
    }
    return std::move(all_);
  }

 private:
  static bool is_final(const Finding& finding) { return finding.is_smallest || finding.is_one_of_many || finding.is_as_written; }
  double seconds() const { return std::chrono::duration<double>(steady_clock::now() - begun_).count(); }

  void begin(Round round) {
    // If there are many bugs, shrinking the first ones must not use up the time for finding the others.
    constexpr double shrinking_share_max = 0.1;
    round.is_short_of_time =
        shrinking_seconds_ > shrinking_share_max * static_cast<double>(options_.time.count()) * static_cast<double>(options_.workers);
    workers_.push_back(
        start_worker(options_, round, round.is_first ? std::exchange(as_written_[round.scenario], std::nullopt) : std::nullopt));
  }

  void listen(bool is_over) {
    std::vector<pollfd> waiting;
    for (Worker& worker : workers_) {
      if (is_over && !std::exchange(worker.is_told_to_end, true)) ::kill(worker.process, ends_at_once(options_) ? SIGKILL : SIGTERM);
      waiting.push_back({worker.descriptor, POLLIN, 0});
    }
    (void)::poll(waiting.data(), waiting.size(), 200);
    for (std::size_t index = workers_.size(); index-- > 0;) {
      if (waiting[index].revents == 0 || read_from(workers_[index])) continue;
      bury(workers_[index]);
      workers_.erase(workers_.begin() + static_cast<std::ptrdiff_t>(index));
    }
  }

  /// False at the end of the worker's output.
  bool read_from(Worker& worker) {
    char buffer[65536];
    const ssize_t count = ::read(worker.descriptor, buffer, sizeof buffer);
    if (count <= 0) return count < 0 && errno == EINTR;
    worker.text.append(buffer, static_cast<std::size_t>(count));
    for (std::size_t end = 0; (end = worker.text.find('\n')) != std::string::npos; worker.text.erase(0, end + 1)) {
      auto line = runtime::parse_json(std::string_view(worker.text).substr(0, end));
      if (!line) continue;
      if (line.value().contains("not_tried")) take_not_tried(line.value().at("not_tried").get<std::string>());
      else if (line.value().contains("undecided")) all_.undecided.push_back(line.value().at("undecided").get<std::string>());
      else if (line.value().contains("as_written"))
        as_written_[worker.round.scenario] = experiment_result_from(line.value().at("as_written"));
      else if (line.value().contains("survey")) take_survey(worker.round, line.value().at("aim"), survey_from(line.value().at("survey")));
      else if (line.value().contains("finding")) take_finding(finding_from(line.value().at("finding")));
      else take_run(std::move(line.value()));
    }
    return true;
  }

  void bury(const Worker& worker) {
    ::close(worker.descriptor);
    int status = 0;
    ::waitpid(worker.process, &status, 0);
    if (WIFSIGNALED(status) && !worker.is_told_to_end) {
      take_not_tried(worker.round.scenario->name + ": the creation of its cluster ended by " + ::strsignal(WTERMSIG(status)));
    }
    agenda_.ended(worker.round);
    ++rounds_ended_;
  }

  void take_survey(const Round& round, std::size_t aim, Survey survey) {
    for (const CallPlace& place : survey.places) all_.sites[place.process].try_emplace(place.site, false);
    agenda_.learn(round, aim, std::move(survey));
  }

  void take_not_tried(const std::string& why) {
    if (std::find(all_.not_tried.begin(), all_.not_tried.end(), why) == all_.not_tried.end()) all_.not_tried.push_back(why);
  }

  void take_finding(Finding finding) {
    auto known =
        std::find_if(all_.findings.begin(), all_.findings.end(), [&](const Finding& each) { return each.directory == finding.directory; });
    finding.found_after = known == all_.findings.end() ? seconds() : known->found_after;
    if (known == all_.findings.end()) known = all_.findings.emplace(known);
    *known = std::move(finding);
    if (is_final(*known)) progress_(all_, &*known);
  }

  /// The run's line keeps only the moments that no earlier run saw.
  void take_run(Json line) {
    ++all_.runs;
    ++all_.verdicts[line.at("verdict").get<std::string>()];
    if (const std::string open = runtime::text_at(line, {"open"}); !open.empty()) {
      Exploration::Open& entry = all_.open[open];
      if (++entry.count == 1) entry.example = runtime::text_at(line, {"scenario"}) + ": " + runtime::text_at(line, {"reason"});
    }
    if (line.contains("site")) all_.sites[line.at("process")][line.at("site")] = true;
    all_.simulated_seconds += line.at("simulated").get<double>();
    all_.processor_seconds += line.at("processor").get<double>();
    if (line.at("changes") == Json::array({made_smaller})) shrinking_seconds_ += line.at("processor").get<double>();
    Json news = Json::array();
    for (const Json& moment : line.at("moments")) {
      if (all_.moments.insert(moment.get<std::string>()).second) news.push_back(moment);
    }
    line["moments"] = std::move(news);
    line["after"] = seconds();
    for (const auto& [trigger, made_before] : line.at("triggers").items()) all_.triggers.insert(trigger);
    runs_ << line.dump(-1, ' ', false, Json::error_handler_t::replace) << std::endl;
  }

  const ExploreOptions& options_;
  const Progress& progress_;
  const steady_clock::time_point begun_ = steady_clock::now();
  Agenda agenda_;
  std::map<const scenario::Scenario*, std::optional<ExperimentResult>>
      as_written_;  ///< kept until the scenario's first round with variations
  std::size_t rounds_ended_ = 0;
  double shrinking_seconds_ = 0;  ///< CPU time
  std::vector<Worker> workers_;
  std::ofstream runs_;
  Exploration all_;
};

}  // namespace

Exploration explore(const ExploreOptions& options, const std::function<void(const Exploration& so_far, const Finding* found)>& progress) {
  std::filesystem::create_directories(options.folder);
  return Explorer(options, progress).run();
}

}  // namespace skidpad::explore
