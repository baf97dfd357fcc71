mkdir -p a/b
touch a/b/f
here=$(realpath .)
full=$(realpath a/b/../b/f)
echo "${full#$here/}"
echo "$(readlink -f a/b/f | sed "s|$here||")"
realpath --relative-to=a/b a
