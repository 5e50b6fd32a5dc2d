# The mishaps of Life.cs. After each accident come the manual's steps, and nothing else.
# It is the rehearsal of docs/operate/first-day.md: everybody works in one directory. KeyLifeTests.cs sets the variables in capitals.
. "${BASH_SOURCE%/*}/promise.sh"
gcc -shared -fPIC -o crash.so "${BASH_SOURCE%/*}/crash.c"
head -c 24 /dev/urandom | base64 >passphrase
touch told.txt
export VAULTGRID_PASSPHRASE_FILE=$PWD/passphrase VAULTGRID_TOLD_FILE=$PWD/told.txt
kill_turn=-1 last_admin=3 admins_number=1 root_folder=root

# Guides

# kill_in_turn TURN VICTIM WHEN: in the next guide, from that turn on. A command dies at its WHEN-th flush, a server after WHEN ms.
kill_in_turn() { kill_turn=$1 victim=$2 kill_when=$3; }

runs() { [ -f "vault-1/$1.pid" ] && grep -qs vaultgrid- "/proc/$(<"vault-1/$1.pid")/cmdline"; }

# A process loses its name before its last thread lets go of the store.
crash() {
  runs "$1" || return 0
  kill -KILL "$(<"vault-1/$1.pid")"
  while grep -qs '^State:.[^ZX]' "/proc/$(<"vault-1/$1.pid")"/task/*/status; do sleep 0.05; done
}

start() {
  if [ -n "$DATABASE" ]; then
    jq --arg to "$DATABASE" --argjson port "$SILO_PORT" \
      '.VaultGrid += { Storage: { Kind: "postgres", Connection: $to }, Membership: { SiloPort: $port, GatewayPort: 0 } }' \
      vault-1/silo.json >silo.json
    mv silo.json vault-1/silo.json
  fi
  vault-1/run start "$@"
}

# take_turn WHO GUIDE…
take_turn() {
  local code=0 order=("${@:2}" --as "$1")
  echo "-- $1, after $SECONDS s"
  if ((kill_turn != 0)) || { [ "$victim" != command ] && ! { [ "$1" = operator ] && runs "$victim"; }; }; then
    ((kill_turn <= 0)) || kill_turn=$((kill_turn - 1))
    vaultgrid "${order[@]}" >said.txt || code=$?
  elif [ "$victim" = command ]; then
    CRASH_AT=$kill_when LD_PRELOAD="$PWD/crash.so $LD_PRELOAD" command vaultgrid "${order[@]}" --yes --unsafe-fast-passphrase >said.txt || code=$?
    ((code != 137)) || { echo "killed the command"; kill_turn=-1 excused=1; }
  else
    { sleep "$(printf '0.%03d' "$kill_when")"; crash "$victim"; echo "killed $victim"; vault-1/run start "$victim"; } &
    vaultgrid "${order[@]}" >said.txt || code=$?
    wait $!
    kill_turn=-1 excused=20 # until it has started again
  fi
  cat said.txt
  grep '^fingerprint' said.txt >>told.txt || true
  return $code
}

# Who is next. A quorum approves, and all administrators open their pieces for a test.
next_of() { vaultgrid "$@" --json | jq -r '(.next // empty) as $next | $next.who[:if .steps[$next.step - 1].what | test("its test") then 9 else 1 end][]'; }

# follow GUIDE…: only a kill excuses a turn that fails, and that turn is taken again.
follow() {
  local who turn excused=0 queue=()
  for ((turn = 0; ; turn++)); do
    ((${#queue[@]})) || { who=$(next_of "$@"); queue=($who); }
    ((${#queue[@]})) || break
    ((turn < 50)) || fail "'$*' doesn't end"
    if take_turn "${queue[0]}" "$@"; then
      [[ ${queue[0]} != host/* || ! -x vault-1/run ]] || start
      queue=("${queue[@]:1}")
    else
      ((excused-- > 0)) || fail "the turn of ${queue[0]} failed"
      sleep 1
    fi
    grep -hs 'has the device key' vault-1/node-*.log >>told.txt || true
  done
  kill_turn=-1
}

describe() {
  jq -n --arg port "$PORT" --argjson nodes "$NODES" '{
    name: "Desk", address: "https://localhost:\($port)", deployment: "rehearsal",
    hosts: { "vault-1": { nodes: [range($nodes) | "1/\(. + 1)"] } }, administrators: ["Ann", "Bob", "Cy"], quorum: 2,
    key: "funds", custody: "shared", rules: ["permit transfer"] }'
}

first_day() {
  mkdir setup
  describe >setup/grid.json
  follow grid init setup
  . ./ops.env
  enact key create vault --custody shared --scheme taproot --holders "$(seq -s, -f 1/%g "$NODES")" --quorum 2 $(certificates) \
    --allow-path 'm/*' --refresh 30d
  back_up vault
  remember_birth
  dump_database
}

# Nodes

destroy() {
  local n
  for n; do
    crash "node-1-$n"
    rm -r "vault-1/node-1-$n" "vault-1/node-1-$n".{key,log}
  done
}

replace() { follow node replace "$(printf '1/%s\n' "$@" | paste -sd,)" "$(mktemp -d replace-XXXXXX)"; }

lose_disks() { destroy "$@"; replace "$@"; }

steal() {
  local n
  destroy "$@"
  for n; do vaultgrid ca revoke ca --identity "vaultgrid://cluster/1/node/$n" --reason key-compromise; done
  routine || (($? == 4))
  replace "$@"
}

# lose_site [and-workstation]
lose_site() {
  local folder=rebuild-$RANDOM
  crash silo
  destroy $(seq "$NODES")
  forget_database
  rm -r vault-1
  if (($#)); then
    rm -r ops.* pins.json operator.verified recovery
    cp -r offsite recovery
  fi
  cp -r offsite "$folder"
  follow grid rebuild "$folder"
  . ./ops.env
  dump_database
}

refresh() {
  local key
  for key in "${keys[@]}"; do enact hsm refresh "$key"; done
}

# The database

sql() { psql -q -h "$(sed 's/Host=\([^;]*\).*/\1/' <<<"$DATABASE")" -U postgres -v ON_ERROR_STOP=1 "${@/#/--command=}"; }

forget_database() {
  if [ -n "$DATABASE" ]; then sql 'drop database life with (force)' 'create database life'; else rm -r vault-1/silo; fi
}

# The backup of the database that put_back_database will find, however much has happened since.
dump_database() {
  vault-1/run stop silo
  if [ -n "$DATABASE" ]; then
    sql 'drop database if exists dump' 'create database dump template life'
  else
    rm -rf dump && cp -r vault-1/silo dump
  fi
  start silo
  soon vaultgrid cluster sync 1
}

catch_up() {
  cp authorities.pem vault-1/authorities.pem
  start silo
  soon vaultgrid ca bundle authorities.pem --publish
  soon vaultgrid cluster sync 1
}

lose_database() {
  crash silo
  forget_database
  catch_up
  enact rights change recovery/rights.txt
}

put_back_database() {
  crash silo
  if [ -n "$DATABASE" ]; then
    sql 'drop database life with (force)' 'create database life template dump'
  else
    rm -r vault-1/silo && cp -r dump vault-1/silo
  fi
  catch_up
}

# People and certificates

routine() { vaultgrid ca routine ca --out parcel.pem "$@" && vaultgrid grid routine parcel.pem; }

# Hands out what the routine has renewed.
deliver() {
  local admin
  for admin in "${admins[@]}"; do [ ! -f "$1/$admin.pem" ] || cp "$1/$admin.pem" .; done
  [ ! -f "$1/relay-vault-1.pem" ] || cp "$1/relay-vault-1.pem" vault-1/relay.pem
  rm -rf renewed
}

# replace_admin PLACE
replace_admin() {
  local leaver=${admins[$1]} successor=admin-$((++last_admin))
  vaultgrid ca revoke ca --identity "vaultgrid://admin/${leaver#admin-}" --reason affiliation-changed
  vaultgrid keygen "$successor"
  vaultgrid ca issue ca admin "$last_admin" --public-key "$successor.pub" --out "$successor.pem"
  routine
  rm "$leaver".key
  unset "admins[$1]"
  admins=("${admins[@]}" "$successor")

  enact request new change-admins --cluster 1 --admins admins.json --quorum 2 $(certificates)
  cp "${request%.json}.document.json" admins.json
  cp admins.json "recovery/admins-$((++admins_number)).json"
  rm -r recovery/*.backup*
  change_policies --quorum 2 $(certificates)
}

with_root_key() {
  cp safe/root.key "ca/$root_folder/key.pem"
  "$@"
  rm "ca/$root_folder/key.pem"
}

shows_its_file() { cmp <(openssl s_client -connect "localhost:$PORT" </dev/null 2>/dev/null | openssl x509) <(openssl x509 -in vault-1/relay.pem); }

# The relay works under the new CAs alone. It sends its own CA along, so a bundle tells that only of the Root.
has_moved() {
  soon shows_its_file
  rm -f new.pem
  vaultgrid ca bundle ca --only new --out new.pem
  soon vaultgrid key list --grid-authorities new.pem
}

# rotate CA
rotate() {
  [ "$1" != root ] || { rotate_root; return; }
  with_root_key vaultgrid ca rotate ca "$1" --out "$(mktemp -d rotated-XXXXXX)"
  routine
  deliver renewed
  has_moved
  with_root_key vaultgrid ca rotate ca "$1" --finish
  routine
}

publish() {
  vaultgrid ca bundle ca --out next.pem
  mv next.pem authorities.pem
  vaultgrid ca bundle authorities.pem --publish
}

rotate_root() {
  local all n
  all=$(mktemp -d rotated-XXXXXX)
  root_folder=$(vaultgrid ca rotate ca root --out "$all" --json | jq -r '.successors[0].folder')
  mv "ca/$root_folder/key.pem" safe/root.key
  vaultgrid ca bundle ca --out "$all/both.pem"
  enact request new change-root --cluster 1 --admins admins.json --authorities "$all/both.pem"
  cp "$all/root.pem" vault-1/root.pem
  publish
  for n in $(seq "$NODES"); do vaultgrid node certify "1/$n" --certificate "$all/node-1-$n.pem" --authorities authorities.pem; done
  deliver "$all"
  cp "$all/client-ops.pem" ops.pem
  has_moved
  with_root_key vaultgrid ca rotate ca root --finish
  publish
}

# switch_off DAYS:
switch_off() {
  vault-1/run stop
  advance_days "$1"
  start
  routine --renew-expired --root-key safe/root.key || true
  deliver renewed
  soon vaultgrid grid routine parcel.pem
  soon vaultgrid cluster sync 1
}
