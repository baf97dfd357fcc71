[ -n "$HOSTNAME" ] && [ "$HOSTNAME" = "$(hostname)" ] && echo named
[ "$PWD" = "$(pwd)" ] && echo here
for name in HOME PATH UID; do eval "[ -n \"\$$name\" ]" && echo $name; done
echo "${HOSTNAME:+set}" ${NOSUCH:+set}
SECONDS=7; echo $SECONDS $((SECONDS + 1))
sleep 1.1; echo $SECONDS
r=$((RANDOM % 5)); [ $r -lt 5 ] && [ "$RANDOM$RANDOM" != "$RANDOM$RANDOM" ] && echo random
