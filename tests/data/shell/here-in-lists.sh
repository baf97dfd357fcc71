x=(
  one   # first
  "two three"

  $(echo four five)
)
echo ${#x[@]} "${x[1]}" ${x[3]}
