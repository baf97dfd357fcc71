for v in 7 x Z -; do
  case "$v" in
    [0-9]) echo digit;;
    [a-z]) echo small;;
    [!a-zA-Z]) echo sign;;
    (*) echo rest;;
  esac
done
