printf '%(%Y-%m-%d)T\n' 0
printf '%(%H:%M)T|%s\n' 3600 x
printf '%*s|%-*s|\n' 5 a 5 b
