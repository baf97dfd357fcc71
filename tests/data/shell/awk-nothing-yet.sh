awk 'BEGIN{if (!x) print "none"; print x+1, x "", length(x), (x=="" ) (x==0)}'
