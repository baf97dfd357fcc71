[ -n "$(hostname)" ] && echo named
