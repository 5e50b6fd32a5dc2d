# The grid that release 0.3.0 stored in the file $STORED. Its shared keys are `funds`, `moved` and `releases`, on four nodes.
. "${BASH_SOURCE%/*}/life.sh"
keys=(funds moved releases)

addresses() { grep -oE '0x[0-9a-fA-F]{40}\b' | sort -u; }

reopen_and_back_up() {
  local up
  mkdir stored && tar -C stored -xzf "$STORED"
  grep -rlF @HERE@ stored | xargs -r sed -i "s|@HERE@|$PWD/stored|g"
  command vaultgrid grid up --directory stored/grid --port 0 --json >up.json 8>&- 9<&- &
  up=$!
  soon grep -qx '}' up.json
  cp -r stored/grid/ceremony/{admin-?.{pem,key},admins.json,passphrase,ca} stored/user/{{funds,moved}.accounts.json,releases.pem} .
  (
    eval "$(jq -r '.environment | to_entries[] | "export \(.key)=\(.value | @sh)"' up.json)"
    back_up "${keys[@]}"
  )
  kill $up && wait $up
  rm -r stored recovery
}

recover_without_a_grid() {
  recovered funds >/dev/null
  addresses <funds.accounts.json | grep -Ff - recovered.log
  recovered moved >/dev/null
  addresses <moved.accounts.json | grep -Ff - recovered.log
  recovered releases | openssl pkey -pubout | diff - <(openssl pkey -pubin -in releases.pem)
}

rebuild() {
  local key
  cp admins.json offsite
  describe >offsite/grid.json
  cp -r offsite rebuild
  follow grid rebuild rebuild
  . ./ops.env
  for key in funds moved; do
    vaultgrid key accounts "$key" --json | addresses | diff - <(addresses <"$key.accounts.json")
  done
  signs funds m/44/60/0/0/0
  ask key sign releases --in releases.pem
  vaultgrid sign "${approved[@]}"
}
