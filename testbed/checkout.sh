# shellcheck shell=bash disable=SC2034,SC2154
# The part of ./ark that only a checkout has. It builds when the sources are newer than the build, and runs the commands of testbed.

up_to_date() {
  [ -f "$home/build/stamp" ] && [ -z "$(find "$home"/{pom.xml,npm,plugin-api,core,runtime,plugins,shell,dist,aws-sim,testbed} \
    \( -name target -o -path '*/src/test' \) -prune -o -type f -newer "$home/build/stamp" -print -quit)" ]
}

# Reads the output of Maven, and names each module that it begins.
show_progress() {
  local line pattern='Building (.+) [^ ]+ +\[([0-9]+)/([0-9]+)\]' downloads=0
  while IFS= read -r line; do
    if [[ $line =~ $pattern ]]; then
      printf 'ark: %3d s  module %d of %d: %s\n' "$SECONDS" "${BASH_REMATCH[2]}" "${BASH_REMATCH[3]}" "${BASH_REMATCH[1]}"
    elif [[ $line == *'Downloaded from'* ]] && ((++downloads % 50 == 0)); then
      printf 'ark: %3d s  %d files downloaded\n' "$SECONDS" "$downloads"
    fi
  done
}

# No tests and no class-data archives.
build() {
  local log=$home/build/build.log
  command -v mvn >/dev/null || { echo "ark: this is a source checkout and needs building, but mvn was not found. Install Maven 3.10 or newer."; exit 1; }
  command -v npm >/dev/null || { echo "ark: this is a source checkout and needs building, but npm was not found. Install Node.js 26."; exit 1; }
  echo "ark: building the checkout; Maven's output goes to $log"
  cd "$home" || exit
  if ! JAVA_HOME=$jdk mvn -B -T1C -DskipTests -Dmaven.test.skip=true -pl testbed -am package </dev/null 2>&1 | tee "$log" | show_progress; then
    grep -m 20 -F '[ERROR]' "$log" || tail -n 20 "$log"
    echo "ark: the build failed. Next: see $log"
    exit 1
  fi
  touch "$home/build/stamp"
}

build_if_needed() {
  if up_to_date; then return 0; fi
  mkdir -p "$home/build"
  (
    flock 8 # another ark may be building
    up_to_date || build
  ) 8>"$home/build/lock" >&2
}

run_testbed() {
  role=demo class_path="$dist/lib/*:$dist/demo/*"
  run_java "$@"
}

build_if_needed
heap=-Xmx512m
case ${1:-} in
  __train) # makes the class-data archives that an installed node has; for benchmarks
    if [ "$cds/agent.jsa" -nt "$dist/lib/build-id" ]; then exit 0; fi
    echo "ark: making class-data archives; the output goes to $home/build/training.log" >&2
    exec >"$home/build/training.log" 2>&1
    main=io.genericark.demo.training.TrainingMain
    jvm_flags+=(-Dark.class-archives=record)
    run_testbed "$home/packages/make-archives" ;;
  demo)
    main=io.genericark.demo.DemoMain
    run_testbed "$@" ;;
  aws-sim) # aws-sim/README.md
    main=io.genericark.awssim.AwsSimMain heap=-Xmx256m
    run_testbed "${@:2}" ;;
  benchmark) # testbed/benchmarks
    case ${2:-} in
      aws-agents) main=io.genericark.benchmark.AgentRace ;;
      cross-region) main=io.genericark.benchmark.CrossRegionTakeovers ;;
      commands) main=io.genericark.benchmark.CommandScale ;;
      scale) main=io.genericark.benchmark.CoreScale ;;
      *) main=io.genericark.benchmark.KitCosts ;;
    esac
    jvm_flags+=(-Dlogback.configurationFile=io/genericark/shell/logback.xml)
    run_testbed "${@:3}" ;;
esac
