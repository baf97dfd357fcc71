echo "http://10.0.0.1:2379" | awk '{gsub(/https?:\/\//,""); sub(":.*",""); print}'
echo "a.b.c" | awk '{n=gsub(/\./,"/"); print n, $0}'
echo "key" | awk '{gsub(/e/,"[&]"); print; gsub(/\[/,"\\&"); print}'
