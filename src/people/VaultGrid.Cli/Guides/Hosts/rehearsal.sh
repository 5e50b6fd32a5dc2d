#!/usr/bin/env bash
# Starts or stops a rehearsal's programs, as plain processes with their files in this directory. Never for real keys.
# run start|stop [PART…], where a part is silo or a node such as node-1-2; all of them if none is named.
set -euo pipefail
cd "$(dirname "$0")"
umask 077
nodes=(@NODES@)

runs() { [ -f "$1.pid" ] && grep -qs vaultgrid- "/proc/$(<"$1.pid")/cmdline"; }

start() {
  runs "$1" && return
  if [ "$1" = silo ]; then
    vaultgrid-silo run --config silo.json >>silo.log 2>&1 </dev/null &
  else
    [ -f "$1.key" ] || head -c 32 /dev/urandom >"$1.key"
    vaultgrid-enclave run --store "$1" --socket "$1.sock" --sealing-key-file "$1.key" --require-named-device >>"$1.log" 2>&1 </dev/null &
  fi
  echo $! >"$1.pid"
  echo "started $1"
}

stop() {
  runs "$1" || return 0
  kill "$(<"$1.pid")"
  # A process loses its name before its last thread lets go of the store.
  while grep -qs '^State:.[^ZX]' "/proc/$(<"$1.pid")"/task/*/status; do sleep 0.1; done
  echo "stopped $1"
}

all=(silo "${nodes[@]/#/node-}")
parts=("${@:2}")
[ ${#parts[@]} -gt 0 ] || parts=("${all[@]}")
for part in "${parts[@]}"; do
  if [[ ! ${1:-} =~ ^(start|stop)$ || " ${all[*]} " != *" $part "* ]]; then
    echo "usage: $0 start|stop [${all[*]}]" >&2
    exit 2
  fi
  "$1" "$part"
done

# A program that can't start says why at once. On a busy machine one that can doesn't have its name yet.
[ "$1" = stop ] || sleep 1
for part in "${parts[@]}"; do
  [ "$1" = stop ] || kill -0 "$(<"$part.pid")" 2>/dev/null || { tail -3 "$part.log" >&2; exit 1; }
done
