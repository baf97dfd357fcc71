printf 'key\001\n' | xxd
printf 'AZ' | od -An -tx1 | tr -d ' \n'; echo
printf 'hi' | xxd -p; printf '6869' | xxd -r -p; echo
printf 'a\tb\n' | od -c | head -1
printf 'abc' | hexdump -C
