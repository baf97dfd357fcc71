K=key; V=val
echo "{\"$K\": \"$V\"}"
echo '{"'$K'": "'$V'"}'
