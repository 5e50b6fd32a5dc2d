#!/usr/bin/env bash
# Installs the grid into the current context of kubectl: install CHART [HELM OPTIONS…], such as: install k8s/chart -f my-values.yaml
# Your values name the images and the database. Put silo.pgpass, relay.pgpass and the database's postgres.pem beside this script.
# After a loss, put the saved webhook.key there too.
# It may be repeated. It replaces no volume and no Secret: for the relay's new certificate, delete relay-tls first.
set -euo pipefail
here=$(dirname "$0")
nodes=(@NODES@)

fail() { echo "vaultgrid: error: $*" >&2; exit 1; }
[ -f "${1:-}/Chart.yaml" ] || fail "name the chart, k8s/chart in the checkout"
for file in silo.pgpass relay.pgpass postgres.pem; do
  [ -f "$here/$file" ] || fail "$here/$file is missing: k8s/README.md, 'Start a database', says what it is"
done
[ ! -f "$here/webhook.key" ] || [ "$(wc -c <"$here/webhook.key")" -eq 32 ] || fail "$here/webhook.key must have 32 bytes: is it still in base64?"
chart=$1
values=("${@:2}" -f "$here/values.json")

# Wrong values are found before anything is made.
helm template "$chart" "${values[@]}" >/dev/null
kubectl apply -f "$chart/../guard.yaml"
helm template "$chart" "${values[@]}" --set part=kept | kubectl apply -f -

secret() {
  local found
  found=$(kubectl -n "$1" get secret "$2" --ignore-not-found -o name)
  [ -n "$found" ] || kubectl -n "$1" create secret generic "${@:2}"
}

webhook_key() { if [ -f "$here/webhook.key" ]; then cat "$here/webhook.key"; else head -c 32 /dev/urandom; fi; }

for node in "${nodes[@]}"; do
  space=vaultgrid-cluster-${node%-*}
  secret "$space" "sealing-key-${node#*-}" --from-file key=/dev/stdin < <(head -c 32 /dev/urandom)
  secret "$space" webhook-key --from-file key=/dev/stdin < <(webhook_key)
  secret "$space" database --from-file "pgpass=$here/silo.pgpass" --from-file "ca.pem=$here/postgres.pem"
done
secret vaultgrid-relays database --from-file "pgpass=$here/relay.pgpass" --from-file "ca.pem=$here/postgres.pem"
secret vaultgrid-relays relay-tls --from-file "passphrase=$here/relay.pass" \
  --from-file "$here/relay.pem" --from-file "$here/relay.key" --from-file "$here/root.pem" --from-file "$here/authorities.pem"

helm upgrade --install vaultgrid "$chart" -n vaultgrid-relays "${values[@]}"
helm test vaultgrid -n vaultgrid-relays --timeout 15m
