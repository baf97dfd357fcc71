printf "%s %s\n" a; printf "%d%%\n" 50; printf '%b' 'x\ny\n'; printf '%5.1f\n' 2.25; printf "\$%s\n" 5; printf '%s\n' -n
