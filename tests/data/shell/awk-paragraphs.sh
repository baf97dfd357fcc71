printf 'name=a\nport=1\n\nname=b\nport=2\n\n\nname=c\n' > conf
awk -v RS= '{print NR ": " $1 " " NF}' conf
awk 'BEGIN{RS="";FS="\n"} {print $2 "|" $1}' conf
awk -v RS= -F= '{print $3}' conf
