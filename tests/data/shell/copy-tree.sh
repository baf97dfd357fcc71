mkdir -p site/css site/js
echo a > site/index.html; echo b > site/css/a.css; echo c > site/js/a.js
cp -r site backup
echo changed > site/index.html
diff -rq site backup
cp -a backup/. site/
diff -r site backup && echo restored
