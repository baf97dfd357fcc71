# shellcheck disable=SC2018,SC2019,SC2116 # the input is ASCII, and the substitution is under test
echo pear > >(tr a-z A-Z); sleep 0.2
printf 'b\na\n' > in
cat < in > >(sort); sleep 0.2
{ echo out; echo err >&2; } > >(cat > o) 2> >(cat > e); sleep 0.2
cat e o
echo plum 2> e > >(rev) "$(sleep 0.1; echo late)"; sleep 0.2
echo both &> >(rev); sleep 0.2
echo "got $(echo fig > >(rev))"
false >(cat); echo $?
exec 4> >(sort -r)
echo one >&4
echo two >&4
exec 4>&-
sleep 0.2
exec 3>&1 > >(tee -a all.log) 2>&1
echo first
{ sleep 0.1; echo job >&2; } &
wait $!
exec > >(rev)
echo nested
exec >&3 2>&1
sleep 0.2
wc -l all.log
