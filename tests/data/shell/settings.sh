f() { false; echo in; }
bash -e -c 'false; echo no'; echo $?
bash -ec 'f() { false; echo in; }; f || echo caught; ! { false; echo group; }; { false; echo too; } && echo after'
printf 'false\necho no\n' > s; bash -e s; echo $?
echo 'echo "$# $1"' | bash -s a b
bash -o pipefail -c 'false | true; echo $?'
bash -q; echo $?
set -a; A=1; set +a; B=2; bash -c 'echo "$A$B"'
set -f; echo *; set +f; echo *
set -q; echo $?
set -o nosuch; echo $?
