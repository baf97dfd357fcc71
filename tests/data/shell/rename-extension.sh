touch a.htm b.htm 'c d.htm'
for f in *.htm; do mv "$f" "${f%.htm}.html"; done
ls
