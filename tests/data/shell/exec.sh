(exec echo a; echo no)
bash -c 'exec true; echo no'; echo $?
exec echo last
echo no
