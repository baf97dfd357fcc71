(trap 'echo inner' EXIT; echo a)
f() { trap 'echo gone' EXIT; exit 2; }
(f); echo $?
bash -c 'trap "echo end" EXIT; echo b; exit 4'; echo $?
