shopt -s nullglob; for f in *.none; do echo $f; done; echo done
shopt -u nullglob; echo *.none
shopt -q nullglob || echo off
shopt -s extglob
touch a.txt b.db c.log; ls -d !(*.txt) | grep "\.[dl]"
case abc in @(abc|def)) echo one;; esac
x=aaab; echo ${x##+(a)}
