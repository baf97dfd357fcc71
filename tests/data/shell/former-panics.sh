# Inputs that used to panic: an unclosed character class, `read -t` without a name, and a non-ASCII option.
# shellcheck disable=SC2162 # the missing -r is under test
echo [[:]]
for s in ':]' '[]' ':' '[' '[:]' '[[:]]'; do case $s in [[:]]) echo "yes $s";; *) echo "no $s";; esac; done
for s in ':' '[' a; do case $s in [[:a]) echo "yes $s";; *) echo "no $s";; esac; done
REPLY=old; sleep 2 | { read -t 1; echo "$? [$REPLY]"; }
{ printf ' a \\\n'; sleep 2; } | { read -t 1; echo "$? [$REPLY]"; }
timeout -é 1 true; echo $?
timeout -é 1 true 2>&1 | od -An -tx1
