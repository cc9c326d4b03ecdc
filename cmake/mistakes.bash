# ./dev mistakes, which sources this file: plants known mistakes into the simulator, one at a time, and tells which scenario finds each.
#
# A mistake is a few lines in mistakes.txt beside the code that it spoils; docs/internals/extending.md describes them. The tree is only read: the spoiled
# source is a copy, compiled alone as build/ would, and linked in front of the rest, so that its functions take the place of the real ones.

readonly mistakes_folder=$build/mistakes
readonly mistake_seconds_max=600  # of a core, for one run; most take ten

mistakes=()  # FOLDER/NAME of each, in the order of the files
declare -A mistake_does=() mistake_source=() mistake_scenarios=() mistake_edits=() mistake_folder=() mistake_missed=()

# Fills these from all files, and ends at the first line that cannot be meant.
read_mistakes() {
  local file line id number
  while IFS= read -r file; do
    id='' number=0
    while IFS= read -r line || [[ -n $line ]]; do
      ((++number))
      [[ -n $line && $line != '#'* ]] || continue
      if [[ $line =~ ^\[([a-z0-9-]+)\]$ ]]; then
        id=$(basename "${file%/*}")/${BASH_REMATCH[1]}
        [[ -z ${mistake_folder[$id]:-} ]] || die "$file:$number: $id is there twice"
        mistakes+=("$id")
        mistake_folder[$id]=${file%/*}
        continue
      fi
      [[ -n $id ]] || die "$file:$number: expected [name-of-a-mistake] first"
      case $line in
        'does: '*) mistake_does[$id]=${line#does: } ;;
        'in: ../'*) mistake_source[$id]=${file%/*/*}/${line#in: ../} ;;
        'in: '*) mistake_source[$id]=${file%/*}/${line#in: } ;;
        'scenarios: '*) mistake_scenarios[$id]=${line#scenarios: } ;;
        'missed: '*) mistake_missed[$id]=${line#missed: } ;;
        [-+] | [-+]' '*) mistake_edits[$id]+=$line$'\n' ;;
        *) die "$file:$number: expected [name], \"does: \", \"in: \", \"scenarios: \", \"missed: \", \"- \" or \"+ \"" ;;
      esac
    done <"$file"
  done < <(find controllers fakes harness -name mistakes.txt | sort)
  for id in "${mistakes[@]}"; do
    [[ -n ${mistake_does[$id]:-} && -n ${mistake_source[$id]:-} && -n ${mistake_scenarios[$id]:-} && ${mistake_edits[$id]:-} == '- '* ]] ||
      die "${mistake_folder[$id]}/mistakes.txt: $id needs \"does: \", \"in: \", \"scenarios: \" and the lines to replace"
  done
}

# replace_once ID: `old` by `new` in `text`, where it must occur once. All three are the caller's.
replace_once() {
  local before=${text%%"$old"*} after
  [[ $before != "$text" ]] || die "$1 no longer fits ${mistake_source[$1]}, which has nowhere: $old"
  after=${text:${#before}+${#old}}
  [[ $after != *"$old"* ]] || die "$1 does not say which place it means in ${mistake_source[$1]}, which has more than once: $old"
  text=$before$new$after
}

# The source of the mistake ID with the mistake in it.
spoiled() {
  local LC_ALL=C text old='' new='' line last=''
  [[ -f ${mistake_source[$1]} ]] || die "$1: there is no ${mistake_source[$1]}"
  text=$(<"${mistake_source[$1]}")
  while IFS= read -r line; do
    if [[ $line == -* && $last == + ]]; then
      replace_once "$1"
      old='' new='' last=''
    fi
    if [[ $line == -* ]]; then old+=${old:+$'\n'}${line:2}; else new+=${new:+$'\n'}${line:2}; fi
    last=${line:0:1}
  done <<<"${mistake_edits[$1]%$'\n'}"
  replace_once "$1"
  printf '%s\n' "$text"
}

# Every mistake still fits the source, and names scenarios that there are. A second for all.
check_mistakes() {
  local id scenario
  for id in "${mistakes[@]}"; do
    spoiled "$id" >/dev/null
    for scenario in ${mistake_scenarios[$id]}; do scenario_file "$scenario" >/dev/null; done
  done
  echo "${#mistakes[@]} mistakes fit the source"
}

scenario_file() {
  local file
  for file in scenarios/{conformance,regression,controllers/*}/"$1.yaml" harness/cli/testdata/"$1.yaml"; do
    [[ ! -f $file ]] || { echo "$file"; return; }
  done
  die "there is no scenario $1"
}

# build_spoiled ID: the simulator with this mistake, as skidpad in a new folder of the mistake. Fails if that does not compile.
build_spoiled() {
  local id=$1 folder=$PWD/$mistakes_folder/$1 source unit='' compile link object
  source=${mistake_source[$id]}
  rm -rf "$folder"
  mkdir -p "$folder"
  spoiled "$id" >"$folder/${source##*/}"
  compile=$(grep -F -- " -c $PWD/$source" <<<"$build_commands") || {
    while IFS= read -r unit; do
      compile=$(grep -F -- " -c $unit" <<<"$build_commands") && break
    done < <(grep -lF "\"$source\"" "$PWD/$build"/units/*.cpp)
  }
  [[ -n $compile ]] || die "$id: the simulator does not contain $source"
  object=${compile##* -o }
  object=${object%% *}
  compile=${compile%% -MD *}
  # Without optimisation every call goes through the linker, and the file will do. Otherwise its neighbours may have taken its functions in.
  if [[ $compile == *' -O0 '* || -z $unit ]]; then
    unit=$folder/${source##*/}
  else
    sed "s|\"$source\"|\"$folder/${source##*/}\"|" "$unit" >"$folder/unit.cxx"
    unit=$folder/unit.cxx
  fi
  link=$(grep -F -- " -o bin/skidpad " <<<"$build_commands")
  link=${link#: && }
  link=${link% && :}
  link=${link/ -o bin\/skidpad / -o \"$folder/skidpad\" }
  if [[ $compile == *' -O0 '* ]]; then
    link=${link/ -o / -Wl,--allow-multiple-definition \"$folder/spoiled.o\" -o }
  else
    link=${link//\/.\//\/}
    link=${link/"$PWD/$build/$object"/"$folder/spoiled.o"}
  fi
  [[ $link == */spoiled.o* ]] || die "$id: the simulator is not linked with $object"
  (cd "$build" && eval "$compile -c '$unit' -o '$folder/spoiled.o'" && eval "$link") >"$folder/build.log" 2>&1 ||
    { cat "$folder/build.log" >&2; return 1; }
}

# run_scenario PROGRAM SCENARIO FOLDER: prints the guarantees that fail, if any.
run_scenario() {
  local code=0
  (ulimit -St "$mistake_seconds_max" && exec "$1" run "$(scenario_file "$2")" --driver sim --out "$3") >"$3.log" 2>&1 || code=$?
  case $code in
    0 | 2 | 3) ;;
    1) sed -n 's/^FAIL     \([a-z_]*\) .*/\1/p' "$3.log" | paste -sd' ' ;;
    152) echo "does_not_end" ;;  # SIGXCPU
    *) ((code > 128)) || { cat "$3.log" >&2; die "$2 could not be run"; }; echo "crashes" ;;
  esac
}

# Whether SCENARIO fails without any mistake, too: then it finds nothing.
fails_anyway() {
  local known=$mistakes_folder/clean/$program_hash-$1 failing
  if [[ ! -f $known ]]; then
    mkdir -p "$mistakes_folder/clean"
    failing=$(run_scenario "$build/bin/skidpad" "$1" "$known.$$")  # another shard may be at the same scenario
    rm -rf "$known.$$"
    echo "$failing" >"$known"
  fi
  [[ -n $(<"$known") ]]
}

# try_mistake ID: prints "SCENARIO|GUARANTEES|SECONDS", with nothing in the first two if it is not found.
try_mistake() {
  local id=$1 folder=$mistakes_folder/$1 scenario failing began seconds=0
  for scenario in ${mistake_scenarios[$id]}; do
    began=${EPOCHREALTIME/[.,]/}
    failing=$(run_scenario "$folder/skidpad" "$scenario" "$folder/$scenario")
    seconds=$((seconds + ${EPOCHREALTIME/[.,]/} - began))
    [[ -z $failing ]] || fails_anyway "$scenario" || break
    failing=''
  done
  printf '%s|%s|%d.%d\n' "${failing:+$scenario}" "$failing" $((seconds / 1000000)) $((seconds / 100000 % 10))
}

# explore_mistake ID TIME: what `skidpad explore` finds first in variations of the mistake's scenarios. Fails if that is nothing.
explore_mistake() {
  local id=$1 folder=$mistakes_folder/$1 scenario
  local -a files=()
  for scenario in ${mistake_scenarios[$id]}; do files+=("$(scenario_file "$scenario")"); done
  "$folder/skidpad" explore "${files[@]}" --for "$2" --until-found --quiet --out "$folder/found" >"$folder/explore.log" 2>&1 || true
  if grep -q '^FOUND' "$folder/explore.log"; then
    printf 'found      %-42s %s\n' "$id" "$(awk '/^FOUND/ {what = $2} /^  after / {print "after", $2 ":", what; exit}' "$folder/explore.log")"
  else
    printf 'NOT FOUND  %-42s %s\n' "$id" "$(grep -m 1 -o '^[0-9]* runs\|^error.*' "$folder/explore.log")"
    return 1
  fi
}

# result_of ID: where its result is kept. It holds for this very simulator, this very mistake and its scenarios as they are.
result_of() {
  local hash name
  hash=$({
    printf '%s' "$program_hash ${mistake_scenarios[$1]} ${mistake_edits[$1]}"
    for name in ${mistake_scenarios[$1]}; do cat "$(scenario_file "$name")"; done
  } | sha256sum)
  echo "$mistakes_folder/results/${1/\//.}.${hash:0:16}"
}

# plant_mistakes [--list | --check | --again | --explore TIME | --shard N/COUNT | NAME]...
plant_mistakes() {
  local id name shard=0 shards=1 again='' time='' what=plant result scenario failing seconds found=0 tried=0 i=0
  local -a names=() chosen=() lost=() broken=()
  while (($#)); do
    case $1 in
      --list | --check) what=${1#--} ;;
      --again) again=1 ;;
      --explore)
        [[ ${2:-} == [0-9]* ]] || { say "--explore: expected the time for each mistake, such as 3m"; exit 64; }
        time=$2
        shift
        ;;
      --shard)
        [[ ${2:-} =~ ^([1-9][0-9]*)/([1-9][0-9]*)$ ]] && ((BASH_REMATCH[1] <= BASH_REMATCH[2])) || { say "--shard: expected N/COUNT, such as 1/4"; exit 64; }
        shard=$((BASH_REMATCH[1] - 1)) shards=${BASH_REMATCH[2]}
        shift
        ;;
      -*) say "$1 is unknown; expected --list, --check, --again, --explore TIME, --shard N/COUNT or names"; exit 64 ;;
      *) names+=("$1") ;;
    esac
    shift
  done
  read_mistakes
  for name in "${names[@]}"; do
    for id in "${mistakes[@]}"; do [[ $id != "$name" && ${id%/*} != "$name" && ${id#*/} != "$name" ]] || chosen+=("$id"); done
    ((${#chosen[@]})) || { say "no mistake is called $name; ./dev mistakes --list shows all"; exit 64; }
  done
  ((${#names[@]})) || chosen=("${mistakes[@]}")
  case $what in
    check) check_mistakes; return ;;
    list) for id in "${chosen[@]}"; do printf '%-45s %s\n' "$id" "${mistake_does[$id]}"; done; return ;;
  esac

  build skidpad
  build_commands=$(ninja -C "$build" -t commands bin/skidpad)
  program_hash=$(sha256sum "$build/bin/skidpad")
  program_hash=${program_hash:0:16}
  mkdir -p "$mistakes_folder/results"
  for id in "${chosen[@]}"; do
    ((i++ % shards == shard)) || continue
    ((++tried))
    result=$(result_of "$id")
    if [[ -n $time || -n $again || ! -f $result ]] && ! build_spoiled "$id"; then
      printf 'BROKEN     %-42s no longer compiles\n' "$id"
      broken+=("$id")
      continue
    fi
    if [[ -n $time ]]; then
      if explore_mistake "$id" "$time"; then ((++found)); fi
      continue
    fi
    if [[ -n $again || ! -f $result ]]; then
      try_mistake "$id" >"$result.new"
      mv "$result.new" "$result"
      ((${#names[@]})) || rm -rf "${mistakes_folder:?}/$id"
    fi
    IFS='|' read -r scenario failing seconds <"$result"
    if [[ -n $scenario ]]; then
      ((++found))
      printf 'found      %-42s %6s s  %s: %s\n' "$id" "$seconds" "$scenario" "$failing"
    else
      printf 'NOT FOUND  %-42s %6s s  %s\n' "$id" "$seconds" "${mistake_scenarios[$id]}"
      [[ -n ${mistake_missed[$id]:-} ]] || lost+=("$id")
    fi
    printf '           it %s\n' "${mistake_does[$id]}${mistake_missed[$id]:+ (known to be missed: ${mistake_missed[$id]})}"
  done
  if [[ -n $time ]]; then
    say "explorations found $found of $tried mistakes; their output is in $mistakes_folder"
  else
    say "found $found of $tried mistakes"
    ((${#lost[@]} == 0)) || say "not found, and not known to be missed: ${lost[*]}"
  fi
  ((${#broken[@]} == 0)) || say "could not be planted: ${broken[*]}"
  ((found == tried))
}
