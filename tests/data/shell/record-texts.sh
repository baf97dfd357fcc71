#!/usr/bin/env bash
# Says of each text in texts.txt what Debian's bash makes of it: taken, open, or wrong.
# Texts stand behind lines of `== VERDICT`.
cd "$(dirname "$0")" || exit
judge() {
  local said
  said=$(printf '%s' "$1" | LC_ALL=C.UTF-8 bash -O expand_aliases -n 2>&1)
  if [ -z "$said" ]; then
    echo taken
  elif [[ $said == *here-document* ]]; then
    # That is a warning alone.
    echo open
  elif [[ $said == *"unexpected end of file"* || $said == *"unexpected EOF"* ]]; then
    echo open
  else
    echo wrong
  fi
}
text='' begun='' all=''
while IFS= read -r line || [ -n "$line" ]; do
  if [[ $line == '== '* ]]; then
    [ -z "$begun" ] || all+="== $(judge "${text%$'\n'}")"$'\n'"$text"
    text='' begun=1
  else
    text+="$line"$'\n'
  fi
done < "${1:-texts.txt}"
all+="== $(judge "${text%$'\n'}")"$'\n'"$text"
printf '%s' "$all" > "${1:-texts.txt}"
