{ sleep 0.3; echo late; } &
{ sleep 0.1; echo early; } &
wait
echo done
