# shellcheck disable=SC2028 # the escapes belong to the JSON text
echo '{"z":18446744073709551615,"a":[{},[],-0,1.50,1e15,1E16,0.0001,1e-5,-1e999,NaN],"s":1,"t":null,"s":"é😀\/\n\u007f\b"}' > in.json
python3 -m json.tool < in.json
python3 -mjson.tool --sort-keys --compact in.json
python3 -m json.tool --no-indent in.json out.json; cat out.json
echo '["键",[1]]' | timeout 5 python3 -m json.tool --no-ensure-ascii --indent 1
printf '[1]\n"\\ud800"\n' | python3 -m json.tool --json-lines --tab
for bad in '' '{"a":1,}' '[1,]' '[1 2]' '{"a" 1}' '"é' '"\x"' '"\u12"' $'"\t"' $'{}\n{}' 01 1. -; do
  printf %s "$bad" | python3 -m json.tool 2>&1; echo $?
done
python3 -m json.tool missing.json; echo $?
python3 -m json.tool --tab --compact in.json; echo $?
