v="it's a test"
echo ${v@Q} ${v^} ${v^^} ${v^^[a-i]} "${v,,}"
w=ABC; echo ${w,} ${w,,} ${w,,[A-B]} ${w@L} ${w@U}
