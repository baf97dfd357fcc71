echo '[{"n":"a","t":["x"]},{"n":"b","t":["y","z"]}]' | jq -c '.[] | select(any(.t[]; . == "z")) | .n, (.t | index("z"), contains(["y"]))'
