set -u
echo ${X:-ok}
echo $X
echo never
