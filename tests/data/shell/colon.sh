: ignored $(echo x)
while :; do echo once; break; done
: ${D:=def}; echo $D
