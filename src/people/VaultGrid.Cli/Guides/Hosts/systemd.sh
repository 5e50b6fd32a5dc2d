#!/usr/bin/env bash
# Sets up this host under systemd, from the files beside this script. Run it as root, after 'make install PREFIX=/usr'.
# It may be repeated. It replaces no sealing key, store or configuration, and the relay's files only with --new-relay.
# A file pgpass beside it is installed for the silo and the relay, and so is a saved webhook.key for the silo.
set -euo pipefail
cd "$(dirname "$0")"
nodes=(@NODES@)
etc=/etc/vaultgrid

fail() { echo "vaultgrid: error: $*" >&2; exit 1; }
[ "$(id -u)" = 0 ] || fail "this needs root"
[ -x /usr/lib/vaultgrid/vaultgrid-silo ] || fail "the units look for the programs in /usr/lib/vaultgrid: run 'make install PREFIX=/usr'"
[ ! -f webhook.key ] || [ "$(wc -c <webhook.key)" -eq 32 ] || fail "$PWD/webhook.key must have the 32 bytes of a silo's file"

getent group vaultgrid >/dev/null || groupadd --system vaultgrid
for part in enclave silo relay; do
  id vaultgrid-$part &>/dev/null || useradd --system --gid vaultgrid --shell /usr/sbin/nologin vaultgrid-$part
done
install -d -m 755 $etc
install -m 644 vaultgrid-*.service /etc/systemd/system/
systemctl daemon-reload

configure() {
  if [ ! -e "$etc/$1" ]; then
    install -m 644 "$1" $etc
  elif ! cmp -s "$1" "$etc/$1"; then
    echo "vaultgrid: warning: $etc/$1 differs from $PWD/$1, and stays as it is" >&2
  fi
}

webhook_key() { if [ -f webhook.key ]; then cat webhook.key; else head -c 32 /dev/urandom; fi; }

for node in "${nodes[@]}"; do
  # systemd encrypts the sealing key, with the host's TPM if it has one.
  key=$etc/enclave-$node.key
  [ -e "$key" ] || head -c 32 /dev/urandom | (umask 077 && systemd-creds encrypt --name=sealing.key - "$key")
  options=$etc/enclave-$node.env
  [ -e "$options" ] || echo "ENCLAVE_OPTIONS=--require-named-device --allow-uid $(id -u vaultgrid-silo)" >"$options"
  systemctl enable --now "vaultgrid-enclave@$node"
done

# The relay is a service of its own, or inside the silo.
if [ -f relay.pem ] && [[ ! -e $etc/relay.key || ${1:-} == --new-relay ]]; then
  owner=vaultgrid-$([ -f relay.json ] && echo relay || echo silo)
  install --backup=numbered -o "$owner" -m 400 relay.pem relay.pass root.pem authorities.pem relay.key $etc
elif [ -f relay.pem ] && ! cmp -s relay.pem $etc/relay.pem; then
  echo "vaultgrid: warning: the relay keeps its certificate; if $PWD/relay.pem is the newer one, run this with --new-relay" >&2
fi

[ ! -f pgpass ] || [ -e $etc/pgpass ] || install -g vaultgrid -m 640 pgpass $etc

if [ -f silo.json ]; then
  configure silo.json
  # It seals the webhooks' secrets in the database. The silo can't make it here itself.
  [ -e $etc/webhook.key ] || webhook_key | install -o vaultgrid-silo -m 400 /dev/stdin $etc/webhook.key
  systemctl enable --now vaultgrid-silo
fi

if [ -f relay.json ]; then
  configure relay.json
  if [ -f $etc/relay.key ]; then
    systemctl enable --now vaultgrid-relay
  else
    echo "vaultgrid: warning: no relay was started: it needs relay.key, relay.pass, relay.pem, root.pem and authorities.pem" >&2
  fi
fi
