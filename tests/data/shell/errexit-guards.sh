# shellcheck disable=SC2016,SC2034,SC2154,SC2219 # the script tests these constructs
(set -e; { echo a; } > /no/such/file; echo unreachable); echo "group $?"
(set -e; while read -r line; do :; done < /no/such/file; echo unreachable); echo "loop $?"
(set -e; { echo a; } > /no/such/file || echo handled; echo after)
(set -e; trap 'echo "trap $?"' ERR; nosuch; echo unreachable); echo "exit $?"
(set -eE; trap 'echo trap; nosuch' ERR; false; echo unreachable); echo "exit $?"
(set -u; let 'n = unset + 1'; echo unreachable); echo "let $?"
(set -u; echo $((0 && unset)))
printf '%s\n' a b | xargs -n 1 sh -c 'echo "$0"; exit 255'; echo "xargs $?"
printf '%s\n' a b | xargs -n 1 sh -c 'echo "$0"; exit 1'; echo "xargs $?"
[ -x "$(command -v sed)" ] && [[ -x /bin/sh ]] && echo executable
[ -x "$(command -v nosuch)" ] || [ -x /bin/nosuch ] || [[ -x sed ]] || echo absent
env -- echo plain
env -Z echo; echo "env $?"
