touch key.pem cert.pem
chmod 600 key.pem
chmod u=rw,go=r cert.pem
stat -c '%a %n' *.pem
ls -l key.pem | cut -c1-10
if [ "$(stat -c %a key.pem)" != 600 ]; then echo "key is open to others"; else echo fine; fi
