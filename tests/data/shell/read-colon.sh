x="a:b:c"; IFS=: read -r p q r <<< "$x"; echo "$p $q $r"
