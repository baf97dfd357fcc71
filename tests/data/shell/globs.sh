echo *.none
touch() { : > $1; }
touch a1.txt; touch a2.txt; touch b.bak
echo *.txt a? "[ab]*" [ab]*
for f in *.bak; do echo "$f"; done
echo "*.txt" '*' \*
