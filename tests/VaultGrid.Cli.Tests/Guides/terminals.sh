# People at terminals of their own, each with one run of 'grid init --stay'. The folder is on a stick that one of them has at a time, so
# nothing depends on who is faster. Every run, and all that they type, is a line of the file 'typed'.
mkdir terminals

# No approver opens the browser of whoever runs the tests.
ln -s "$(type -P true)" terminals/xdg-open

# sit WHO [OPTION…]: starts their run, and has them take their first turn.
sit() {
  local name=${1/\//-}
  mkdir -p homes/$name terminals/$name
  mkfifo terminals/$name/keyboard
  touch terminals/$name/screen
  ln -s "$PWD/setup" terminals/$name/stick
  echo "run $1" >>typed
  env --default-signal=INT -u VAULTGRID_PASSPHRASE_FILE -u VAULTGRID_TOLD_FILE TERM=dumb PATH="$PWD/terminals:$PATH" script -qfc \
    "vaultgrid grid init terminals/$name/stick --as $1 --home homes/$name --stay --unsafe-fast-passphrase ${*:2}; echo left with \$?" \
    /dev/null <>terminals/$name/keyboard &>>terminals/$name/screen 8>&- 9<&- &
  attend $1 0
}

# hand WHO…: each gets the stick for a turn; with UNTIL, until their screen shows that.
hand() {
  local who seen
  for who; do
    seen=$(wc -c <terminals/${who/\//-}/screen)
    ln -s "$PWD/setup" terminals/${who/\//-}/stick
    attend $who $seen
  done
}

leave() { printf '\3' >terminals/${1/\//-}/keyboard; }

# What somebody's screen has shown after so many bytes.
screen_of() { tail -c +$((${2:-0} + 1)) terminals/${1/\//-}/screen | tr -d '\r'; }

attend() {
  local gone='left with [0-9]+|#token=' shown
  answer_until $1 $2 "${UNTIL:-staying for your next turn}|$gone"
  rm terminals/${1/\//-}/stick
  answer_until $1 $2 "stick to come back|$gone"
  shown=$(screen_of $1 $2)
  echo "$shown"
  grep -o 'fingerprint of [^,:]*: .*' <<<"$shown" >>told.txt || true
  [[ $shown != *'left with '[1-9]* ]]
}

answer_until() {
  local shown answered='' prompt start=$SECONDS
  until shown=$(screen_of $1 $2) && [[ $shown =~ $3 ]]; do
    prompt=${shown##*$'\n'}
    if [ "$shown" != "$answered" ]; then
      case $prompt in
        *'passphrase of '*': ' | *'the same again: ') type_in $1 passphrase "$(<pass)" ;;
        *'reads it to you: ') type_in $1 fingerprint "$(sed -n "s|^$(grep -o 'fingerprint of [^,]*' <<<"$prompt"): ||p" told.txt | tail -1)" ;;
        *'on its host: ') type_in $1 fingerprint 'nobody has told a device key' ;;
        *'[yes/no] ') type_in $1 confirmation yes ;;
      esac
    fi
    answered=$shown

    # Just before the tests give the block up, which would show no screen.
    ((SECONDS - start < 280)) || { echo "$shown"; return 1; }
    sleep 0.2
  done
}

type_in() {
  echo "$2 $1" >>typed
  echo "$3" >terminals/${1/\//-}/keyboard
}
