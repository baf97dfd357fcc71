echo abc | base64 | base64 -d; echo -n abc | base64 | tr -d '\n=' ; echo; echo '!!' | base64 -d 2>/dev/null; echo $?
