# What waits for a time, and what fails within a function.
trap 'echo err' ERR; h() { false; true; }; h; set -E; h; set +E; trap - ERR
sleep 2 | { read -t 1 v; echo "$? [$v]"; }
timeout --nosuch 1 true; echo $?
timeout -s NOSUCH 1 true; echo $?
timeout -k 1 1 bash -c 'trap "" TERM; sleep 2.5'; echo $?
