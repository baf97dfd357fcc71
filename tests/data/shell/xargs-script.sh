echo 1 2 3 | xargs -n2 | cat -n; seq 3 | xargs -I{} sh -c 'echo n{}'
