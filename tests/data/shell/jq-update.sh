echo '{"a":{"n":1},"l":[1,2]}' | jq -c '.a.n += 1 | .l[1] = 9 | .new.deep = true | .l |= map(. * 2) | .x //= "d"'
