f() { trap 'echo got it; exit 0' TERM; while :; do sleep 0.1; done; }
f & p=$!
sleep 0.3; kill $p; wait $p; echo $?
