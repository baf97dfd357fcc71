printf 'a\nb\nc\n' > one; sed 's/b/B/' one > two
diff -u one two | tail -n +3
diff -u --label old --label new one two
diff one one && echo equal
