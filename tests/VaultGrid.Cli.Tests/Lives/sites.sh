# The mishaps of a life across sites, and then the steps of docs/more/sites.md. Node 1 of each of four sites holds a share; node 2 holds none.
. "${BASH_SOURCE%/*}/promise.sh"
admins=(site-{1,2,3}/ceremony/admin-1)
backup_options=(--all-sites)
export VaultGrid__Grains__Rights__Founder=local

address_of() { cut -d, -f"$1" <<<"$VAULTGRID_GRID"; }
home_first() { tr , '\n' <<<"$VAULTGRID_GRID" | sed "$1d" | cat <(address_of "$1") - | paste -sd,; }

# at SITE COMMAND…: as that site's people, in their directory and with their grid alone.
at() (
  export VAULTGRID_GRID=$(address_of "$1")
  cd "site-$1/ceremony"
  "${@:2}"
)

# enact_by 'SITE…' COMMAND…: has the request approved by a quorum of each of those sites, and executed at the first.
enact_by() {
  local site n sites=($1)
  request=$(mktemp -d "$PWD/request-XXXXXX")/request.json approved=()
  vaultgrid "${@:2}" --grid "$(home_first "${sites[0]}")" --purpose life --out "$request"
  for site in "${sites[@]}"; do for n in 1 2; do
    vaultgrid approve "$request" $(signer "site-$site/ceremony/admin-$n") --out "$request.$site.$n" &>"$request.log" || { cat "$request.log"; return 1; }
    approved+=(--approval "$request.$site.$n")
  done; done
  if [ "$2 $3" = 'key restore' ]; then for n in 0 1; do
    vaultgrid key open "$request" $(signer "${admins[n]}") --out "$request.piece-$n"
    approved+=(--piece "$request.piece-$n")
  done; fi
  vaultgrid request execute "$request" "${approved[@]}" --grid "$(address_of "${sites[0]}")"
}

update_pins() { local site; for site in 1 2 3 4; do soon vaultgrid pins update --grid "$(address_of $site)"; done; }

# A site has no key of a CA but its cluster's. The guides look for an administrator's files by their number, which begins with the site's.
settle_in() {
  local file
  cp -rL ca own && rm -r ca && mv own ca
  find ca -name key.pem ! -path "*/cluster-$1/*" -delete
  for file in admin-?.{pem,key}; do ln -s "$file" "${file/-/-$1}"; done
}

first_day() {
  local site
  command vaultgrid grid up --sites 4 --nodes 2 --port 0 --directory "$PWD/sites" --json >up.json 8>&- 9<&- &
  soon grep -qx '}' up.json
  eval "$(jq -r '.environment | to_entries[] | "export \(.key)=\(.value | @sh)"' up.json)"
  cd sites
  export VAULTGRID_TOLD_FILE=$PWD/told.txt
  touch told.txt
  for site in 4 3 2 1; do at $site settle_in $site; done
  enact_by '1 2 3 4' key create funds --custody shared --scheme ecdsa $(holding) --allow-path 'm/44/60/0/0/*'
  enact_by '1 2 3 4' key create vault --custody shared --scheme taproot $(holding) --allow-path 'm/*'
  update_pins
  back_up "${keys[@]}"
  remember_birth
}

holding() { echo --holders 1/1,2/1,3/1,4/1 --faulty 1 --quorum 2 $(certificates); }

# refresh SITE…
refresh() {
  local key
  for key in "${keys[@]}"; do enact_by "$*" hsm refresh "$key"; done
}

# `grid up` starts what has died again: here, on an empty disk.
wipe() {
  local dying
  dying=$(pgrep -f -- "$PWD/$1")
  kill -STOP $dying
  rm -r "${@:2}"
  kill -KILL $dying
}

# lose_database SITE
lose_database() {
  wipe "site-$1/silo/" "site-$1/silo/state"
  soon at "$1" vaultgrid ca bundle authorities.pem --publish
  soon at "$1" vaultgrid cluster sync "$1"
}

# replace_as SITE WHO: a turn in the guide of that site, whose folder is $replacing-SITE.
replace_as() {
  grep 'has the device key' "site-$1/node-$1-1/enclave.log" | tail -1 >>told.txt
  at "$1" vaultgrid node replace "$1/1" "$replacing-$1" --as "$2" | tee -a told.txt
}

# The guide does all that one site can do, and then has to name the command for which it takes the others.
replace_holder() {
  local who
  mkdir "$replacing-$1"
  for who in operator officer operator "admin/${1}1" "admin/${1}2"; do replace_as "$1" "$who"; done
  if replace_as "$1" operator 2>guide.log; then fail "the guide of site $1 ends although its node has no share"; fi
  grep "hint:.*'vaultgrid $2" guide.log || { cat guide.log; fail "the guide of site $1 doesn't name '$2'"; }
}

# lose_holders SITE…
lose_holders() {
  local site key
  replacing=$(mktemp -u "$PWD/replace-XXXXXX")
  for site; do wipe "site-$site/node-$site-1/" "site-$site/node-$site-1/store"; done
  for site; do replace_holder "$site" "$( (($# > 2)) && echo key restore || echo '\(key restore\|hsm replace\)')"; done
  for key in "${keys[@]}"; do
    if (($# == 1)); then
      enact_by '1 2 3 4' hsm replace "$key" --node "$1/1"
    else
      enact_by '1 2 3 4' key restore offsite/"$key"-*.backup
    fi
  done
  for site; do replace_as "$site" operator; done
}
