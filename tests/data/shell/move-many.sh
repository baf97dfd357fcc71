mkdir in out
touch in/a.csv in/b.csv in/c.txt
mv in/*.csv out/
ls in out
mv -n out/a.csv out/b.csv
ls out
mv out done && ls -d done
