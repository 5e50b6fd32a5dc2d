# For eng/api. Reads lines of FOLDER, a tab and a public member, and prints those of the SDK and of the types that it needs.
BEGIN { FS = "\t" }

{
  line[NR] = $0
  symbol[NR] = $2
  if ($2 ~ /^VaultGrid\./ && $2 !~ / -> |\(/) {
    name = first_name($2)
    is_type[name] = 1
    if ($1 ~ /\/VaultGrid\.Client(\.|$)/) needed[name] = 1
  }
}

function first_name(text) {
  return match(text, /VaultGrid\.[A-Za-z0-9_.]+/) ? substr(text, RSTART, RLENGTH) : ""
}

# The outermost type in a name, so that the cases of a closed hierarchy go with their base.
function type_of(name,    found) {
  found = ""
  do {
    if (name in is_type) found = name
  } while (sub(/\.[^.]*$/, "", name))
  return found
}

END {
  do {
    has_grown = 0
    for (i = 1; i <= NR; i++) {
      if (i in printed || !(type_of(first_name(symbol[i])) in needed)) continue
      print line[i]
      printed[i] = has_grown = 1
      for (rest = symbol[i]; (name = first_name(rest)) != ""; rest = substr(rest, RSTART + RLENGTH)) {
        if ((type = type_of(name)) != "") needed[type] = 1
      }
    }
  } while (has_grown)
}
