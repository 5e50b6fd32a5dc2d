#!/usr/bin/env bash
# Made the files beside it, once: they are frozen. It runs in the terminal of `vaultgrid grid up --clusters 3 --nodes 1`.
set -euo pipefail
out=$(cd "$(dirname "$0")" && pwd)
approve() { for n in 1 2; do vaultgrid approve "$1" --admin-cert admin-$n.pem --admin-key admin-$n.key --admin-passphrase-file passphrase --yes --out "$1.$n"; done; }
enact() { approve "$1" && vaultgrid request execute "$1" --approval "$1.1" --approval "$1.2"; }
keep() { openssl pkcs8 -topk8 -in "$1" -passin file:passphrase -passout "file:$out/passphrase" -iter 1000 -out "$out/$1"; }
admins=(--admin admin-1.pem --admin admin-2.pem --admin admin-4.pem)

# Administrator 4 has an RSA key, and in the backup of `treasury` administrator 3 has a recovery key.
echo 'public and worthless' > "$out/passphrase"
vaultgrid ca issue ca admin 4 --key-kind rsa3072 --out admin-4.pem --key-out admin-4.key --key-passphrase-file passphrase --unsafe-fast-passphrase
vaultgrid keygen recovery-3 --unsafe-fast-passphrase
for key in admin-{1,2,3,4}.key recovery-3.key; do keep $key; done

for kind in ecdsa frost-secp256k1 taproot ed25519 bls ecdsa-p256 dise; do
  scheme=$kind
  case $kind in frost-secp256k1) scheme=schnorr ;; dise) scheme=symmetric ;; esac
  vaultgrid key create $kind --custody shared --scheme $scheme --holders 1/1,2/1,3/1 --faulty 1 --quorum 2 "${admins[@]}" --purpose vectors --out $kind.json
  enact $kind.json
  vaultgrid key backup $kind "${admins[@]}" --out "$out/$kind"
  vaultgrid hsm getpk $kind --json | jq -r .publicKey > "$out/$kind/public"
  [ $kind = ecdsa ] || rm "$out/$kind/"*-share-2.backup
done
vaultgrid hsm getpk ed25519 --path m/7 --json | jq -r .publicKey > "$out/ed25519/child"

# A second version, under a second policy.
vaultgrid hsm refresh ecdsa --purpose vectors --out refresh.json && enact refresh.json
vaultgrid key policy ecdsa --algorithm ethereum-transaction --algorithm bitcoin-transaction --allow-path 'm/44/60/*/0/*' --allow-path 'm/84/0/*/*/*' \
  --purpose vectors --out policy.json
enact policy.json
vaultgrid key backup ecdsa "${admins[@]}" --out "$out/ecdsa"

mkdir -p "$out/treasury" "$out/dealt"
vaultgrid request new backup-key treasury --cluster 1 --recovery-key 3=recovery-3.pub --purpose vectors --out copied.json && approve copied.json
vaultgrid key backup 1/treasury --request copied.json --approval copied.json.1 --approval copied.json.2 --recovery-key 3=recovery-3.pub \
  --admin admin-1.pem --admin admin-2.pem --admin admin-3.pem --out "$out/treasury/treasury.backup"

for n in 1 2 3; do vaultgrid threshold wrap-key $n/1 --key dealt --out wrap-$n.json; done
vaultgrid key create dealt --custody dealt --clusters 1,2,3 --threshold 2 --wrap-key wrap-1.json --wrap-key wrap-2.json --wrap-key wrap-3.json \
  --quorum 2 "${admins[@]}" --admins admins.json --authorities authorities.pem --purpose vectors --out deal.json
enact deal.json
vaultgrid request new backup-key dealt --cluster 1 --purpose vectors --out parts.json && approve parts.json
for n in 1 2 3; do
  vaultgrid key backup $n/dealt --request parts.json --approval parts.json.1 --approval parts.json.2 "${admins[@]}" --out "$out/dealt/$n.backup"
done

# What the grid says of each key's addresses.
for key in ecdsa taproot treasury dealt; do
  vaultgrid key accounts $key --cluster 1 --count 3 --json | jq -r '.accounts[] | select(.address) | "\(.path) \(.address)"' > "$out/$key/addresses"
done
