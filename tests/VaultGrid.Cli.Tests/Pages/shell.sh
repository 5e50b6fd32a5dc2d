# Runs the blocks of a page for Shell.cs: reads an order from each line, and answers with an exit code.
set -euo pipefail
exec 8>&1 9<&0 >/dev/null </dev/null

# Once the tests are gone, nothing of this process group stays.
trap 'set +e; trap "" PIPE; echo ended >&8; read -ru 9; kill -KILL -- -$$' EXIT

# The program as WarmProgram.cs keeps it; where it uses standard streams or has to run beside another, in a process of its own.
vaultgrid() {
  local name code settings=()
  case "$* " in
    *' --yes '* | *' --unsafe-fast-passphrase '*) ;;
    'approve '* | 'trust sign '* | 'key open '*.json' '*) set -- "$@" --yes ;;
    'grid init '* | 'grid rebuild '* | 'grid replace-admin '* | 'node replace '*) set -- "$@" --yes ;&
    'ca init '* | 'ca issue '* | 'ca rotate '* | 'keygen '*) [ "${SOAK:-0}" = 1 ] || set -- "$@" --unsafe-fast-passphrase ;;
  esac
  if [[ " $* " == *' - '* || "$*" == */dev/fd/* || ! /dev/stdin -ef /dev/null ]]; then
    command vaultgrid "$@"
    return
  fi
  for name in "${!VAULTGRID_@}" PATH; do [[ ${!name@a} != *x* ]] || settings+=("$name=${!name}"); done
  printf '%s\0' "$PWD" "${settings[@]}" '' "$@" >"$WARM/order"
  read -r code <"$WARM/exit"
  [ ! -s "$WARM/err" ] || cat "$WARM/err" >&2
  cat "$WARM/out"
  return "$code"
}

# Outside a soak, key files are cheap to open: here as above.
[ "${SOAK:-0}" = 1 ] || openssl() { command openssl "${@/#600000/2048}"; }

# In place and in one write: clock.c has the file mapped.
advance_days() { printf %04d $((10#$(<"$MOVED_CLOCK") + $1)) 1<>"$MOVED_CLOCK"; }

while IFS=$'\t' read -ru 9 _verb _block _file; do
  _code=0
  case $_verb in
    run) . "$_block" &>"$_block.out" ;;
    try) set +e; (set -e; . "$_block") &>"$_block.out"; _code=$?; set -e ;;
    start)
      OUTPUT=$_block.out
      # As the last command of 'bash -c' the service takes the shell's place, and $! is the service itself.
      (export $(compgen -v | grep -v '^_\|^BASH\|^SHELLOPTS'); exec bash -euo pipefail -c "$(<"$_block")") &>"$OUTPUT" 8>&- 9<&- &
      ;;
    probe) kill -0 $! 2>/dev/null || _code=1 ;;
    write) mkdir -p "$(dirname "$_file")" && cp "$_block" "$_file" ;;
  esac
  echo $_code >&8
done
