set -e
x=$(false; echo one); echo $x
(false; echo sub) || echo caught
false | true
echo piped
x=$(false)
echo never
