echo -e "one\ntwo"
echo -n a; echo b
echo "a\tb"
echo -- x
