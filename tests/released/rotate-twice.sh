#!/usr/bin/env bash
# rotate-twice.sh STORED [OLD]: reopens the grid that version 0.2.0 stored in the file STORED, pins it, and replaces every CA twice: once
# with an overlap, and once at a stroke, with all old keys gone. OLD is that version's command line. The programs under test are in PATH.
set -Eeuo pipefail
stored=$(realpath "$1") old=${2:-} transfer=$(realpath "$(dirname "$0")/../../samples/ethereum-transfer.json")
W=$(mktemp -d) pid=
trap 'echo "failed in line $LINENO: $BASH_COMMAND" >&2; tail -n 20 "$W/log" >&2' ERR
trap '[ -z "$pid" ] || { kill $pid; wait $pid || true; }; [ -n "${KEEP:-}" ] || rm -rf "$W"' EXIT
umask 077
export VAULTGRID_CONTEXT=/nonexistent
cd "$W"; tar xzf "$stored"; grep -rlF @HERE@ . | xargs -r sed -i "s|@HERE@|$W|g"
C=$W/grid/ceremony

step() { echo "$1"; echo "== $1" >>"$W/log"; }
v() { vaultgrid "$@" >>"$W/log" 2>&1; }
retry() { for _ in $(seq 90); do "$@" && return; sleep 1; done; return 1; }
up() {
  env VaultGrid__Relay__AuthorityRefresh=00:00:02 vaultgrid grid up --directory "$W/grid" --chain --port 0 >"$W/up.log" 2>&1 </dev/null & pid=$!
  retry grep -q Ctrl-C "$W/up.log" || { cat "$W/up.log" >>"$W/log"; false; }
  eval "$(grep -E '^  export ' "$W/up.log")"
}
approve() { for n in 1 2; do v approve "$1" --admin-cert "$C/admin-$n.pem" --admin-key "$C/admin-$n.key" --admin-passphrase-file "$C/passphrase" --yes --out "$1.$n"; done; }
execute() { v request execute "$1" --approval "$1.1" --approval "$1.2"; }
enact() { approve "$1"; execute "$1"; }
pays() { # FILE KEY PATH
  v request new sign-ethereum --cluster 1 --key "$2" --path "$3" --transaction "$transfer" --purpose check --out "$1"
  approve "$1"; v sign "$1" --approval "$1.1" --approval "$1.2"
}
device_key() { sed -n 's/.* has the device key //p' "$W/grid/node-$1/enclave.log" | tail -n 1; }
addresses() { grep -oE '0x[0-9a-fA-F]{40}\b' | sort -u; }
has_addresses() { # KEY FILE
  vaultgrid key accounts "$1" --cluster 1 --json | addresses >now; addresses <"$2" >before
  [ -s before ]; [ -z "$(comm -23 before now)" ]
}
bundle() { v ca bundle "$C/ca" --out next.pem; mv next.pem "$C/authorities.pem"; }
publish() { bundle; v ca bundle "$C/authorities.pem" --publish; }
change_root() { # DIRECTORY
  v ca bundle "$C/ca" --out "$1/bundle.pem"
  for c in 1 2 3; do
    v request new change-root --cluster $c --admins "$C/admins.json" --authorities "$1/bundle.pem" --purpose rotation --out "$1/root-$c.json"
    enact "$1/root-$c.json"
  done
}
certify() { v node certify "${2/-//}" --certificate "$1/node-$2.pem" --authorities "$C/authorities.pem"; }
install_tls() { cp "$1/root.pem" "$C/root.pem"; cp "$1/relay-local.pem" "$C/relay.pem"; cp "$1/client-local.pem" "$C/client.pem"; cp "$1/client-desk.pem" desk.pem; }
relay_has_moved() { v ca bundle "$C/ca" --only new --out "$1/new.pem"; retry v grid status --grid-authorities "$1/new.pem"; }
nodes='1-1 1-2 2-1 2-2 3-1 3-2'
admins=(--admin "$C/admin-1.pem" --admin "$C/admin-2.pem" --admin "$C/admin-3.pem")

everything_works() { # NAME
  has_addresses treasury accounts.json; has_addresses vault vault.accounts.json
  pays "$1-copied.json" treasury "m/44'/60'/0'/0/0"
  pays "$1-dealt.json" vault m/44/60/0/0/0
  v request new sign-ethereum --cluster 1 --key hot --path "m/44'/60'/0'/0/0" --transaction "$transfer" --purpose own --out "$1-own.json"
  v sign "$1-own.json" --own-call
  for scheme in taproot bls; do v hsm sign k$scheme --message "$1"; done
  v hsm dec ksymmetric --in secret.enc --out "$1.secret"; cmp secret.txt "$1.secret"
  v decrypt report.vault "$1.report" --client-cert desk.pem --client-key desk.key; cmp report.pdf "$1.report"
  v audit verify 1
}

step 'reopen and pin'
up; cd user
for c in 1 2 3; do
  devices=(); for n in 1 2; do devices+=(--device "$n=$(device_key $c-$n)"); done
  v cluster pin $c "${devices[@]}" --ca "$C/ca" --purpose pin --out pin-$c.json; enact pin-$c.json
done
v pins new --admins "$C/admins.json" --out pins.json; export VAULTGRID_PINS=$PWD/pins.json
v pins add --trust sealed.json
v request new backup-key treasury --cluster 1 --purpose backup --out backup.json; approve backup.json
v key backup treasury --cluster 1 --request backup.json --approval backup.json.1 --approval backup.json.2 "${admins[@]}" --out treasury.backup

step 'first rotation, with an overlap'
old_keys=("$C"/ca/*/key.pem)
v ca rotate "$C/ca" root --out first --unsafe-fast-passphrase
change_root first
cp first/root.pem "$C/root.pem"; publish
for node in $nodes; do certify first $node; done
install_tls first; cp first/admin-*.pem "$C"; relay_has_moved first
v ca rotate "$C/ca" root --finish; publish; rm "${old_keys[@]}"
everything_works first

step 'second rotation, without the old keys and at a stroke'
rm "$C"/ca/*/key.pem
v ca rotate "$C/ca" root --out second --unsafe-fast-passphrase; v ca rotate "$C/ca" root --finish
bundle; install_tls second; relay_has_moved second
change_root second
for node in $nodes; do certify second $node || grep -q 'until other members have recorded it' <(tail -n 3 "$W/log"); done
for node in $nodes; do certify second $node; done
cp second/admin-*.pem "$C"; publish
everything_works second

step 'a shared key of before goes to a new holder'
v hsm reshare kschnorr --holders 1/1,1/2,2/1,2/2 --faulty 1 --device "2/2=$(device_key 2-2)" --purpose move --out move.json; enact move.json
retry v hsm sign kschnorr --message moved

if [ -n "$old" ]; then
  step 'the released client signs'
  "$old" request new sign-ethereum --cluster 1 --key treasury --path "m/44'/60'/0'/0/0" --transaction "$transfer" --purpose old --out old.json \
    --authorities second/new.pem --grid-authorities second/new.pem >>"$W/log" 2>&1
  approve old.json
  "$old" sign old.json --approval old.json.1 --approval old.json.2 --grid-authorities second/new.pem >>"$W/log" 2>&1
fi

step 'a new node gets the keys of before'
lost=$(pgrep -P $pid -f "$W/grid/node-1-2/")
kill -STOP "$lost"; rm -r "$W"/grid/node-1-2/store/*; kill -KILL "$lost"
retry v node provision 1/2 --root "$C/root.pem" --admins "$C/admins.json" --out new.csr
v ca sign-device "$C/ca" 1/2 --request new.csr --admins "$C/admins.json" --device-key "$(device_key 1-2)" --out second/new-node.pem
v node certify 1/2 --certificate second/new-node.pem --authorities "$C/authorities.pem"
v request new change-membership --cluster 1 --nodes 1,2 --device "2=$(device_key 1-2)" --purpose replace --out replace.json; enact replace.json
retry v cluster sync 1; v key audit treasury --cluster 1 --node 2 --message 0x01
echo 'nothing is lost'
