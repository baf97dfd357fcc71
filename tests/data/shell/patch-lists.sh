mkdir v1 v2; echo a > v1/a; echo b > v2/a; echo c > v2/new
diff -rq v1 v2
diff -r v1 v2 | grep -c '^[<>]'
