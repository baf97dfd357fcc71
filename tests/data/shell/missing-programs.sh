nosuch || echo "fallback $?"
nosuch && echo unreachable
if command -v nosuch > /dev/null; then nosuch; else echo absent; fi
die() { send-alert "$1"; echo "died: $1"; }
false || die backup
echo a | nosuch | cat; echo "pipe $?"
set -o pipefail
nosuch | cat; echo "pipefail $?"
set +o pipefail
nosuch | cat; echo "pipe $?"
nosuch 2>&1 | grep -c 'nosuch: command not found'
(exec nosuch; echo unreachable); echo "exec $?"
set -e
nosuch
echo unreachable
