# shellcheck shell=bash disable=SC2154
# Starts a node from a distribution that the component `updater` put into its home. `mycelium up` of the installed
# distribution sources this, with `dist` and `slots` set. The network never updates this file, so the files that it reads
# keep their form: docs/formats.md. Each change of state is one rename.

# The exit code by which a supervised node asks for a new process.
readonly restart=76

is_running() {
  local pid='' file lock=$slots/../run/lock
  [ ! -r "$lock" ] || read -r pid <"$lock" || true
  [[ $pid =~ ^[0-9]+$ ]] || return 1
  for file in /proc/"$pid"/fd/*; do [ ! "$file" -ef "$lock" ] || return 0; done
  return 1
}

rename() { mv -f "$slots/$1" "$slots/$2" && { sync "$slots" || true; }; }

# The disk may be full, and the reason is only for people.
explain() { echo "$1" >"$slots/reason" || true; }

last_reason() { [ ! -s "$slots/reason" ] || echo ": $(<"$slots/reason")"; }

# Sets `from` and `seconds`. Fails for an entry that is damaged, or was written beside another installed distribution.
read_entry() {
  local slot signature
  [ -f "$slots/$1" ] && { read -r slot && read -r signature && read -r _ && read -r seconds; } <"$slots/$1" || return 1
  [[ $signature = "$(<"$dist/core.manifest.sig")" && $seconds =~ ^[1-9][0-9]{0,5}$ ]] || return 1
  case $slot in
    a|b) from=$slots/$slot ;;
    installed) from=$dist ;;
    *) return 1 ;;
  esac
}

# Counts this start. Sets `trial` to the entry that is on trial, or to nothing, and `from` to the distribution to start.
choose() {
  trial=
  if [ -e "$slots/trial.2" ]; then
    explain "it ended twice during its trial$(last_reason)"
    ! rename trial.2 failed || echo "mycelium: the new distribution failed its trial; the previous one starts." >&2
  elif [ -e "$slots/trial.1" ]; then
    ! rename trial.1 trial.2 || trial=trial.2
  elif [ -e "$slots/trial" ]; then
    ! rename trial trial.1 || trial=trial.1
  fi
  if [ -n "$trial" ]; then
    ! read_entry "$trial" || return 0
    rm -f "$slots/$trial"
    trial=
  fi
  if ! read_entry current || [ ! -x "$from/mycelium" ]; then from=$dist; fi
}

# await TICKS CONDITION...: waits while the node runs and the condition holds. It counts quarters of a second, because the
# clock of a small host may jump. Fails if the time ends first.
await() {
  local ticks=$1
  while kill -0 "$node" 2>/dev/null && "${@:2}"; do
    [ $((ticks--)) -gt 0 ] || return 1
    sleep 0.25 || true
  done
}

# Runs the node as a child, and sets `outcome` to its exit code.
supervise() {
  # Without the reset, a child in the background would ignore Ctrl-C.
  (trap - INT QUIT; MYCELIUM_INSTALLED=$dist MYCELIUM_SUPERVISOR=$$ exec "${tied[@]}" "$from/mycelium" "$@") <&0 &
  node=$!
  [ -z "$stopping" ] || kill "$node"
  local expired='' why
  if [ -n "$trial" ] && ! await $((seconds * 4)) test -e "$slots/$trial"; then
    why="it was not healthy within $seconds seconds$(last_reason)"
    explain "$why"
    if rename "$trial" failed; then
      echo "mycelium: the new distribution was not healthy in time; the previous one starts." >&2
      expired=1
      kill "$node" 2>/dev/null || true
      await 160 true || kill -KILL "$node" 2>/dev/null || true
    fi
  fi
  # A signal ends a wait early, so the second one gives the exit code.
  while kill -0 "$node" 2>/dev/null; do wait "$node" || true; done
  outcome=0
  wait "$node" || outcome=$?
  node=
  if [ -n "$expired" ]; then
    # The node may have replaced the reason while it stopped.
    explain "$why"
    outcome=$restart
  fi
}

# Returns only if the installed distribution is to start in this process.
start_from_slots() {
  local trial from seconds node='' outcome stopping=''
  # The launcher reports that the home is in use, and no start is counted.
  ! is_running || return 0
  choose
  if [ -z "$trial" ]; then
    [ "$from" != "$dist" ] || return 0
    MYCELIUM_INSTALLED=$dist exec "$from/mycelium" "$@"
  fi
  # This process stays the parent from now on. It also collects the containers' processes that an earlier Java left to it.
  trap 'stopping=1; [ -z "$node" ] || kill "$node" 2>/dev/null || true' TERM HUP
  trap : INT QUIT
  # Where this works, SIGKILL for the script ends the node too.
  local tied=(setpriv --pdeathsig KILL)
  "${tied[@]}" true 2>/dev/null || tied=(env)
  while :; do
    supervise "$@"
    [ -z "$stopping" ] || exit "$outcome"
    case $outcome in
      "$restart") ;;
      # Stopped by a command or a signal, or another node has the home.
      0|75|129|130|143) exit "$outcome" ;;
      *) [ -n "$trial" ] && [ -e "$slots/$trial" ] || exit "$outcome"
         explain "its process exited with code $outcome" ;;
    esac
    choose
  done
}
