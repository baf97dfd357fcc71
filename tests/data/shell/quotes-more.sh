x='a"b'; echo "$x" ; echo "\"$x\""; echo $'it\'s'
