<<NOTE
this is a comment
NOTE
echo after
