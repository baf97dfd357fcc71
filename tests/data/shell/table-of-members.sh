printf 'ID NAME STATUS\n1 infra1 started\n22 infra10 unstarted\n' | column -t
printf 'x:y\nlong:z\n' | column -t -s: -o' | '
