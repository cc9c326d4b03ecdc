# Signs of life for ./dev, which sources this file: what is being installed, compiled or tested, and how long it may take.

# follow READER: copies its input to the output, but for lines that READER takes for itself by returning 0. What READER leaves in $now is told
# every ten seconds, in a terminal every second on one line.
follow() {
  local now='' line='' piece told=$SECONDS pause=10 clear=''
  [[ -t 2 ]] && { pause=1; clear=$'\r\e[K'; }
  while true; do
    if IFS= read -r -t 1 piece; then
      line+=$piece
      "$1" "$line" || { printf %s "$clear" >&2; printf '%s\n' "$line"; ((pause == 1)) || told=$SECONDS; }
      line=
    elif (($? > 128)); then
      line+=$piece  # half a line came before the second was over
    else
      break
    fi
    if [[ -n $now ]] && ((SECONDS - told >= pause)); then
      told=$SECONDS
      if ((pause == 1)); then printf '%s[%4ds] %.*s' "$clear" "$((SECONDS - started))" "$((${COLUMNS:-100} - 8))" "$now" >&2; else say "$now"; fi
    fi
  done
  printf %s "$clear" >&2
}

# For apt-get with APT::Status-Fd=1: "dlstatus:12:40.5:Retrieving file 12 of 80 (20s remaining)", "pmstatus:clang-19:55.1:Unpacking clang-19 (amd64)".
read_apt() {
  if [[ $1 =~ ^(dl|pm)status:[^:]*:([0-9]+)[.0-9]*:(.*)$ ]]; then
    local doing=installing
    [[ ${BASH_REMATCH[1]} == pm ]] || doing=downloading
    now="$doing, ${BASH_REMATCH[2]}%: ${BASH_REMATCH[3]}"
  elif [[ $1 =~ ([0-9]+)\ newly\ installed ]]; then
    say "${BASH_REMATCH[1]} packages to unpack: $(about $((BASH_REMATCH[1] / 3))), and the download"
  elif [[ $1 == 'Need to get '* ]]; then
    say "${1%.}"
  fi
}

# about SECONDS
about() { if (($1 < 90)); then echo "about $((($1 / 10 + 1) * 10)) s"; else echo "about $((($1 + 30) / 60)) min"; fi; }

# What is not compiled yet for the named targets, a line each: OBJECT MILLISECONDS, as measured with both cores of a small machine busy: 4 s for a
# unit and 7 ms for each line of its sources, less for a small one; less again with light optimisation or none.
uncompiled() {
  local folder=$1 object source flags
  shift
  ninja -C "$folder" -t commands "$@" 2>/dev/null | sed -En 's/^.* (-O[0-3]) .* -o ([^ ]+\.o) -c ([^ ]+)$/\1 \2 \3/p' | while read -r flags object source; do
    [[ -e $folder/$object ]] && continue
    local -a files=("$source")
    [[ $source == */units/* ]] && mapfile -t files < <(sed -n 's/^#include "\(.*\)"$/\1/p' "$source")
    echo "$object $(cat /dev/null "${files[@]}" 2>/dev/null | wc -l) $flags"
  done | awk '{ cost = $2 < 200 ? 900 + $2 * 22 : 4000 + $2 * 7; print $1, int(cost * ($3 == "-O0" ? 0.3 : $3 == "-O1" ? 0.65 : 1)) }'
}

# A compiler's heap on pages of 2 MiB, where the kernel gives them to who asks: a fifth less processor time.
readonly compiler_heap=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=134217728:glibc.malloc.mmap_threshold=1073741824:glibc.malloc.trim_threshold=4294967296

# run_ninja FOLDER READER "OPTIONS" TARGET...: leaves all that ninja said in FOLDER/ninja.log.
run_ninja() {
  local folder=$1 reader=$2 began=$SECONDS object cost total=0 finished=0 jobs
  local -a options
  read -ra options <<<"$3"
  shift 3
  jobs=${options[1]}
  local -A cost_of=()
  while read -r object cost; do
    cost_of[$object]=$cost
    total=$((total + cost))
  done < <(uncompiled "$folder" "$@")
  ((total < 60000)) || say "compiling ${#cost_of[@]} units, $jobs at a time: $(about $((total / 1000 / jobs))) if nothing else keeps the machine busy"
  GLIBC_TUNABLES=$compiler_heap NINJA_STATUS='[%f/%t] ' ninja -C "$folder" "${options[@]}" "$@" 2>&1 | tee "$folder/ninja.log" | follow "$reader" >&2
}

# "[12/150] Building CXX object CMakeFiles/....o". Reads and writes the variables of run_ninja.
read_ninja() {
  [[ $1 =~ ^\[([0-9]+/[0-9]+)\]\ (.*)$ ]] || { [[ $1 == 'ninja: '[En]* ]]; return; }
  object=${BASH_REMATCH[2]##* }
  now="step ${BASH_REMATCH[1]}"
  finished=$((finished + ${cost_of[$object]:-0}))
  # By what was done so far, once that says anything.
  ((finished * 10 < total || finished == 0 || finished >= total)) || now+=", $((finished * 100 / total))%, $(about $(((SECONDS - began) * (total - finished) / finished))) left"
  now+=", last: ${BASH_REMATCH[2]##*/}"
}

read_ninja_quietly() { read_ninja "$1" || true; }

# ctest's lines are all shown; between them, which tests still run.
read_ctest() {
  if [[ $1 =~ ^\ +Start\ +[0-9]+:\ (.*)$ ]]; then
    running[${BASH_REMATCH[1]}]=$SECONDS
  elif [[ $1 =~ Test\ +\#[0-9]+:\ ([^ ]+) ]]; then
    unset "running[${BASH_REMATCH[1]}]"
  fi
  now=${running[*]:+"still running: ${!running[*]}"}
  return 1
}

# slowest_steps LOG...: the ten slowest steps in ninja's logs that their copies in LOG.before lack, and among the tests in ctest's file.
slowest_steps() {
  local results=$1 log
  shift
  {
    for log in "$@"; do
      [[ -f $log ]] || continue
      { grep -vxFf "$log.before" "$log" || true; } | awk -F '\t' -v folder="$(dirname "$log")/" 'NF > 3 { printf "%.1f s\t%s%s\n", ($2 - $1) / 1000, folder, $4 }'
    done
    [[ ! -f $results ]] || sed -En 's/^.*<testcase name="([^"]+)".* time="([0-9.]+)".*$/\2 \1/p' "$results" | awk '{ printf "%.1f s\ttest %s\n", $1, $2 }'
  } | sed 's|CMakeFiles/||; s|[a-z_]*\.dir/units/||' | sort -rn | awk -F '\t' '!seen[$2]++ && ++shown <= 10 { printf "%10s  %s\n", $1, $2 }'
}
