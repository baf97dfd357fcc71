# 13: unknown condition peace: write, for example, put KEY = VALUE, printed "OK" or stopped infra1. The keyword reference lists all conditions
title Tea
world members=3

step
title Write
say It is written.
ask What is printed?
choice OK
holds printed "OK"
choice Nothing
$ put tea green
expect peace

another way
$ put tea green

wrong way
$ get tea
