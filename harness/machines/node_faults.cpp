#include "harness/machines/node_faults.hpp"

#include <charconv>
#include <cstdio>
#include <sstream>

#include "harness/machines/node_command.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::machines {

namespace {

/// A short name for a text that may hold anything.
std::string token(const std::string& text) { return runtime::to_hex(runtime::sha256(text)).substr(0, 12); }

/// Sets `name`, `state`, `parent`, `flags` and `start` of the process $1, or fails.
constexpr const char* look_at_process = R"SH(look() {
  { read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
  name=${stat#*"("} name=${name%")"*}
  set -- ${stat##*") "}
  state=$1 parent=$2 flags=$7 start=${20}
}
)SH";

}  // namespace

NodeFault pause_fault(const GuardedDirectories& directories) {
  NodeFault fault;
  fault.name = pause_name;
  fault.title = "all processes stopped";
  const std::string list = "list=" + shell_quoted(directories.run + "/paused") + "\n";
  fault.undo = list + look_at_process + R"SH([ -f "$list" ] || exit 0
while read -r pid started; do
  look "$pid" && [ "$start" = "$started" ] && kill -CONT "$pid"
done <"$list"
rm -f "$list")SH";
  // Logins need the system's services: sshd waits for the log, for logind and for the message bus.
  fault.action = list + look_at_process + R"SH(needed=" "
for file in "${list%/*/*}"/*/guardian.pid; do read -r guardian started <"$file" && needed="$needed$guardian "; done
own=$$
while [ "$own" -gt 1 ] && look "$own"; do
  needed="$needed$own "
  own=$parent
done
# Whether the process $1 or one that it comes from keeps the node within reach.
spared() {
  above=$1
  while [ "$above" -gt 1 ]; do
    look "$above" || return 0
    [ $((flags & 2097152)) -eq 0 ] || return 0
    case $needed in *" $above "*) return 0 ;; esac
    # Without a parent here, and not the first: it came from outside, as `docker exec` does.
    [ "$parent" -ne 0 ] || [ "$name" != sh ] || return 0
    case $name in
      sshd | sshd-* | dropbear | systemd-* | "(sd-pam)" | dbus-* | rsyslogd | syslogd | syslog-ng | NetworkManager | dhclient | dhcpcd | agetty) return 0 ;;
    esac
    above=$parent
  done
  return 1
}
# A process that is being born while we look is met in the next round.
for round in 1 2 3 4 5 6 7 8 9 10; do
  found=
  for path in /proc/[0-9]*; do
    pid=${path#/proc/}
    [ "$pid" -gt 1 ] && look "$pid" || continue
    case $state in T | t | Z | X) continue ;; esac
    started=$start
    spared "$pid" && continue
    echo "$pid $started" >>"$list"
    kill -STOP "$pid" 2>/dev/null && found=1
  done
  [ -n "$found" ] || exit 0
done)SH";
  return fault;
}

NodeFault full_disk_fault(const std::string& directory, const std::string& run_id) {
  NodeFault fault;
  fault.name = full_disk_name;
  fault.title = "the disk of " + directory + " full";
  fault.kept = true;
  const std::string file = "file=" + shell_quoted(directory + "/.skidpad-" + run_id + "-fills-the-disk") + "\n";
  fault.undo = file + "rm -f \"$file\"";
  // Allocates smaller and smaller pieces, until no block is left.
  fault.action = file + R"SH(have=0 piece=1099511627776
: >"$file" || exit 1
while [ "$piece" -ge 4096 ]; do
  if fallocate -o "$have" -l "$piece" "$file" 2>/dev/null; then have=$((have + piece)); else piece=$((piece / 2)); fi
done
[ "$have" -gt 0 ] || { fallocate -l 4096 "$file"; exit 1; })SH";
  return fault;
}

NodeFault clock_fault(const NodeClock& clock, Duration offset) {
  NodeFault fault;
  fault.name = clock_name;
  fault.title = "the clock off by " + runtime::format_go_duration(offset);
  // Sets the clock relative to the time since boot, which nobody can change.
  const std::string set = "boot=" + shell_quoted(clock.boot_id) + "\n" + R"SH(set_clock() {
  read -r uptime rest </proc/uptime
  now=$((${uptime%.*} * 100 + 1${uptime#*.} - 100 + $1))
  hundredths=$((now % 100 + 100))
  date -s "@$((now / 100)).${hundredths#1}" >/dev/null 2>&1 || date -s "@$((now / 100))" >/dev/null
}
read -r booted </proc/sys/kernel/random/boot_id
)SH";
  const auto hundredths = std::chrono::duration_cast<std::chrono::duration<std::int64_t, std::centi>>(offset).count();
  fault.undo = set + "[ \"$booted\" = \"$boot\" ] || exit 0  # a machine that was started since has its own time\nset_clock " +
               std::to_string(clock.ahead_centiseconds);
  fault.action = set;
  for (const std::string& unit : clock.keepers) {
    fault.undo += "\nsystemctl start " + shell_quoted(unit);
    fault.action += "systemctl stop " + shell_quoted(unit) + " || exit 1\n";
  }
  fault.action += "set_clock " + std::to_string(clock.ahead_centiseconds + hundredths);
  return fault;
}

std::string unit_fault_name(const std::string& unit) { return "6-unit-" + token(unit); }

NodeFault unit_fault(const std::string& unit) {
  NodeFault fault;
  fault.name = unit_fault_name(unit);
  fault.title = "the unit " + unit + " stopped";
  fault.undo = "systemctl start -- " + shell_quoted(unit);
  fault.action = "systemctl is-active --quiet -- " + shell_quoted(unit) +
                 " || { echo 'it does not run' >&2; exit 1; }\nsystemctl stop -- " + shell_quoted(unit);
  return fault;
}

std::string stopped_process_name(std::int64_t pid) { return "7-process-" + std::to_string(pid); }

std::string signal_script(std::int64_t pid, std::uint64_t start_time, int signal) {
  const std::string number = std::to_string(pid);
  const std::string same = start_time == 0 ? "" : " && [ \"$start\" = " + std::to_string(start_time) + " ]";
  return look_at_process + ("look " + number + same + " || exit 3\nkill -" + std::to_string(signal) + " " + number);
}

NodeFault stopped_process_fault(std::int64_t pid, std::uint64_t start_time) {
  NodeFault fault;
  fault.name = stopped_process_name(pid);
  fault.title = "the process " + std::to_string(pid) + " stopped";
  // A process that has exited needs no undo.
  fault.undo = "(" + signal_script(pid, start_time, 18) + ")\nexit 0";
  fault.action = signal_script(pid, start_time, 19);
  return fault;
}

// --- files ---

namespace {

/// Used both to write and to remove a file. The saved state: `had` is the original file, or `none` says that there was none; `ours.N` is
/// what skidpad wrote; `removed` says that skidpad removed the file; `made` lists the directories that skidpad created.
NodeFault file_fault(const GuardedDirectories& directories, const std::string& path, const std::string& change) {
  NodeFault fault;
  fault.name = "5-file-" + token(path);
  fault.title = "the file " + path;
  fault.kept = true;
  const std::string names = "path=" + shell_quoted(path) + "\nstore=" + shell_quoted(directories.kept + "/" + fault.name) + "\n" +
                            "new=${path%/*}/.skidpad-" + token(path) + "\nthere() { [ -e \"$1\" ] || [ -L \"$1\" ]; }\n";
  fault.undo = names + R"SH(rm -f "$new"
same=
if there "$path"; then
  for ours in "$store"/ours.*; do ! cmp -s "$ours" "$path" || same=1; done
else
  [ ! -e "$store/removed" ] || same=1
fi
# Else somebody changed it since, or we never did.
if [ -n "$same" ]; then
  if there "$store/had"; then
    cp -a "$store/had" "$new" && mv -f "$new" "$path" || exit 1
  elif [ -e "$store/none" ]; then
    rm -f "$path" || exit 1
  fi
fi
[ ! -f "$store/made" ] || while read -r directory; do rmdir "$directory" 2>/dev/null; done <"$store/made"
rm -rf "$store")SH";
  fault.action = names + R"SH(mkdir -p "$store" || exit 1
if ! there "$store/had" && [ ! -e "$store/none" ]; then
  if there "$path"; then cp -a "$path" "$store/.had" && mv "$store/.had" "$store/had" || exit 1; else : >"$store/none"; fi
fi
)SH" + change;
  return fault;
}

}  // namespace

NodeFault written_file_fault(const GuardedDirectories& directories, const MachineFile& file) {
  char mode[8];
  std::snprintf(mode, sizeof mode, "%04o", file.mode & 07777U);
  // A broken connection ends the input early, so only the complete input is accepted.
  NodeFault fault = file_fault(directories, file.path, "bytes=" + std::to_string(file.content.size()) + " mode=" + mode + R"SH(
cat >"$store/incoming" || exit 1
[ "$(wc -c <"$store/incoming")" -eq "$bytes" ] || { echo "its content did not arrive whole" >&2; exit 1; }
number=1
while [ -e "$store/ours.$number" ]; do number=$((number + 1)); done
mv "$store/incoming" "$store/ours.$number" || exit 1
directory=${path%/*}
while [ -n "$directory" ] && [ ! -d "$directory" ]; do
  echo "$directory" >>"$store/made" || exit 1
  directory=${directory%/*}
done
(umask 022 && mkdir -p "${path%/*}/") || exit 1
[ ! -f "$path" ] || cp -p "$path" "$new" || exit 1  # keeps its owner
cat "$store/ours.$number" >"$new" && chmod "$mode" "$new" && mv -f "$new" "$path")SH");
  fault.input = file.content;
  return fault;
}

NodeFault removed_file_fault(const GuardedDirectories& directories, const std::string& path) {
  return file_fault(directories, path, ": >\"$store/removed\" && rm -f \"$path\"");
}

// --- processes ---

// Reads all files with one process: `head` prints each file's name, which `cat` does not.
const char* const process_list_script = R"SH(files=
for path in /proc/[0-9]*; do files="$files $path/stat $path/cmdline $path/cgroup"; done
head -v -c 65536 $files 2>/dev/null
exit 0)SH";

namespace {

struct ProcFile {
  std::int64_t pid = 0;
  bool is_stat = false;
  bool is_cgroup = false;
  std::string_view content;
};

/// "==> /proc/7/stat <==\n", at the beginning of a text.
std::optional<ProcFile> parse_title(std::string_view text, std::size_t& length) {
  constexpr std::string_view start = "==> /proc/";
  if (text.substr(0, start.size()) != start) return std::nullopt;
  ProcFile file;
  const char* const end = text.data() + text.size();
  const auto [next, failure] = std::from_chars(text.data() + start.size(), end, file.pid);
  if (failure != std::errc()) return std::nullopt;
  const std::string_view rest(next, static_cast<std::size_t>(end - next));
  for (const std::string_view kind : {"/stat <==\n", "/cmdline <==\n", "/cgroup <==\n"}) {
    if (rest.substr(0, kind.size()) != kind) continue;
    file.is_stat = kind[1] == 's';
    file.is_cgroup = kind.starts_with("/cgroup");
    length = text.size() - rest.size() + kind.size();
    return file;
  }
  return std::nullopt;
}

std::vector<ProcFile> split_files(std::string_view printed) {
  std::vector<ProcFile> files;
  std::size_t length = 0;
  std::optional<ProcFile> file = parse_title(printed, length);
  while (file) {
    printed.remove_prefix(length);
    std::optional<ProcFile> next;
    std::size_t end = 0;
    for (;; ++end) {
      end = printed.find("\n==> /proc/", end);
      if (end == std::string_view::npos) break;
      if ((next = parse_title(printed.substr(end + 1), length))) break;
    }
    file->content = printed.substr(0, end);
    files.push_back(*file);
    if (next) printed.remove_prefix(end + 1);
    file = next;
  }
  return files;
}

/// False for kernel threads, and for text that cannot be parsed.
bool read_stat(std::string_view stat, MachineProcess& process) {
  const std::size_t bracket = stat.rfind(") ");
  const std::size_t open = stat.find('(');
  if (bracket == std::string_view::npos || open == std::string_view::npos) return false;
  std::istringstream fields{std::string(stat.substr(bracket + 2))};
  char state = '?';
  std::uint64_t flags = 0;
  std::string skipped;
  fields >> state >> process.parent_pid >> skipped >> skipped >> skipped >> skipped >> flags;
  for (int field = 10; field < 22; ++field) fields >> skipped;
  fields >> process.start_time;
  process.state = "running";
  if (state == 'T' || state == 't') process.state = "stopped";
  if (state == 'Z' || state == 'X') process.state = "zombie";
  process.argv = {std::string(stat.substr(open + 1, bracket - open - 1))};  // a zombie has only its name left
  constexpr std::uint64_t kernel_thread = 0x00200000;
  return !fields.fail() && (flags & kernel_thread) == 0;
}

}  // namespace

std::vector<MachineProcess> parse_processes(std::string_view printed) {
  std::map<std::int64_t, MachineProcess> processes;
  for (const ProcFile& file : split_files(printed)) {
    if (file.is_stat) {
      MachineProcess process;
      process.pid = file.pid;
      if (read_stat(file.content, process)) processes[file.pid] = std::move(process);
      continue;
    }
    const auto known = processes.find(file.pid);
    if (known == processes.end() || file.content.empty()) continue;
    if (file.is_cgroup) {
      known->second.container = client::machines::container_in_cgroup(file.content);
      continue;
    }
    known->second.argv.clear();
    std::string_view rest = file.content;
    while (!rest.empty()) {
      const std::size_t end = std::min(rest.find('\0'), rest.size());
      known->second.argv.emplace_back(rest.substr(0, end));
      rest.remove_prefix(std::min(end + 1, rest.size()));
    }
  }
  std::vector<MachineProcess> listed;
  for (auto& [pid, process] : processes) listed.push_back(std::move(process));
  return listed;
}

}  // namespace skidpad::machines
