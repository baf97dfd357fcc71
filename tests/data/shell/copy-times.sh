echo x > old; touch -d '2021-05-06 07:08:09' old
cp -p old kept; cp old fresh
stat -c '%y' kept | cut -c1-19
[ fresh -nt old ] && echo newer
[ kept -nt old ] || echo "as old"
