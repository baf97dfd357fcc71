for i in 1 2 3; do printf "key%02d " $i; done; echo
printf '\x41\n\101\n'
printf -- '-x\n'
printf '%s,' 1 2 3; echo
