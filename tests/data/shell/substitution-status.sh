X=$(false); echo $?
X=$(exit 7); echo $?
echo $(exit 3); echo $?
