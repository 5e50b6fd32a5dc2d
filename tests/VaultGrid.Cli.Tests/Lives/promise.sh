# What must hold for a key after every mishap, and the chores that all lives share.
# The keys are `funds` (ECDSA) and `vault` (Schnorr). Policy number N lets a key sign at its first address and at one of N's own.
export VaultGrid__Relay__AuthorityRefresh=00:00:02 VaultGrid__Grains__CheckEvery=00:00:01
keys=(funds vault)
admins=(admin-1 admin-2 admin-3) # their files without the ending; the first two approve
declare -A first_path=([funds]=m/44/60/0/0/0 [vault]=m/0) born policy
policy_number=1 backup_options=()

set -E
trap 'echo "failed in ${BASH_SOURCE##*/}:$LINENO: $BASH_COMMAND" >&2' ERR

fail() { echo "broken: $*" >&2; return 1; }

# For what the manual says to wait for, or to repeat.
soon() {
  local end=$((SECONDS + 90))
  until "$@" &>soon.log; do
    ((SECONDS < end)) || { cat soon.log; fail "'$*' doesn't succeed"; return; }
    sleep 0.5
  done
  cat soon.log
}

signer() { echo --admin-cert "$1.pem" --admin-key "$1.key" --admin-passphrase-file "$VAULTGRID_PASSPHRASE_FILE"; }
certificates() { printf -- '--admin %s.pem ' "${admins[@]}"; }

# Has a request written by a command and approved. It is then in $request, and with its approvals in $approved.
ask() {
  local admin
  request=$(mktemp -d request-XXXXXX)/request.json approved=()
  vaultgrid "$@" --purpose life --out "$request" >/dev/null || return
  for admin in "${admins[@]:0:2}"; do
    vaultgrid approve "$request" $(signer "$admin") --out "$request.${#approved[@]}" &>"$request.log" || { cat "$request.log"; return 1; }
    approved+=(--approval "$request.${#approved[@]}")
  done
  approved=("$request" "${approved[@]}")
}

enact() { ask "$@" && vaultgrid request execute "${approved[@]}"; }

own_path() { echo "${first_path[$1]%0}$2"; }

# change_policies [OPTION…]
change_policies() {
  local key
  policy_number=$((policy_number + 1))
  for key in "${keys[@]}"; do
    enact key policy "$key" --allow-path "${first_path[$key]}" --allow-path "$(own_path "$key" $policy_number)" "$@"
    policy[$key]=$(vaultgrid key show "$key" --json | jq -r .policy)
  done
  back_up "${keys[@]}"
}

# back_up KEY…: into `recovery`, tested in one sitting, and a copy into the safe.
back_up() {
  local key admin pieces
  for key; do
    soon vaultgrid key backup "$key" $(certificates) "${backup_options[@]}" --out recovery
    pieces=()
    for admin in "${admins[@]}"; do
      pieces+=(--piece "$(mktemp -d pieces-XXXXXX)/piece")
      vaultgrid key open recovery/"$key"-*.backup $(signer "$admin") --out "${pieces[-1]}"
    done
    vaultgrid key backup verify recovery/"$key"-*.backup "${pieces[@]}"
  done
  into_safe
}

into_safe() { rm -rf offsite && cp -r recovery offsite; }

# signs KEY PATH: prints the public key under which the signature holds.
signs() {
  local answer
  if [ "$1" = funds ]; then
    ask key sign funds --transaction "$REPOSITORY/samples/ethereum-transfer.json" --path "$2" &&
      vaultgrid sign "${approved[@]}" --json >signed.json &&
      vaultgrid verify signature signed.json --request "$request" &>verified.log &&
      jq -r .publicKey signed.json
  else
    ask key sign vault --message hello --path "$2" && vaultgrid sign "${approved[@]}" --json >signed.json || return
    answer=$(jq -r '"--public-key \(.publicKey) --signature \(.signature)"' signed.json)
    vaultgrid hsm valsign --scheme taproot --message hello $answer >/dev/null && jq -r .publicKey signed.json
  fi
}

# recovered KEY: what a quorum gets out of the safe without a grid.
recovered() (
  unset VAULTGRID_GRID VAULTGRID_AUTHORITIES VAULTGRID_PINS VAULTGRID_CLIENT_CERT VAULTGRID_CLIENT_KEY
  rm -f recovered.secret
  vaultgrid key recover offsite/"$1"-*.backup --admin-key "${admins[0]}.key" --admin-key "${admins[2]}.key" \
    --admin-passphrase-file "$VAULTGRID_PASSPHRASE_FILE" --yes --out recovered.secret >recovered.log 2>&1 || { cat recovered.log >&2; exit 1; }
  cat recovered.secret
)

remember_birth() {
  local key
  for key in "${keys[@]}"; do
    born[$key]=$(signs "$key" "${first_path[$key]}")
    born[$key.secret]=$(recovered "$key")
    policy[$key]=$(vaultgrid key show "$key" --json | jq -r .policy)
    [[ ${born[$key]} == 0x* && ${policy[$key]} == 0x* ]]
  done
  for key in "${keys[@]}"; do
    recovered "$key" >/dev/null
    grep -F "$(vaultgrid key xpub "$key" --path m | grep -o 'xpub[1-9A-Za-z]\{100,\}' | head -1)" recovered.log | grep xpub
  done
}

# Not by its state: the grid forgets a backup's test with its database.
is_whole() { vaultgrid grid status --json | jq -ec --arg key "$1" '.keys[] | select(.keyId == $key) | ., (.lacking == [] and .spare == (.holders | length) - 2)'; }

# Every site has to serve, not only the first that answers.
signs_at_other_sites() {
  local site
  for site in $(tr , '\n' <<<"$VAULTGRID_GRID" | tail -n +2); do
    [ "$(VAULTGRID_GRID=$site soon signs "$1" "${first_path[$1]}")" = "${born[$1]}" ] || fail "$site doesn't sign with $1"
  done
}

promise_holds() {
  local key
  for key in "${keys[@]}"; do
    soon is_whole "$key" >whole.log || { cat whole.log; return 1; }
    [ "$(signs "$key" "${first_path[$key]}")" = "${born[$key]}" ] || fail "the address of $key doesn't sign"
    [ "$(vaultgrid key show "$key" --json | jq -r .policy)" = "${policy[$key]}" ] || fail "$key has another policy than number $policy_number"
    if ((policy_number > 1)); then
      if signs "$key" "$(own_path "$key" $((policy_number - 1)))" &>earlier.log; then fail "$key signs under an earlier policy"; fi
      grep -q 'error:.*path' earlier.log || { cat earlier.log; fail "$key refuses for another reason than its policy"; }
    fi
    signs_at_other_sites "$key"
    [ "$(recovered "$key")" = "${born[$key.secret]}" ] || fail "the backup of $key doesn't open"
  done
}
