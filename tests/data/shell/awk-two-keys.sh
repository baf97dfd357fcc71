awk 'BEGIN{a["x","y"]=1; for (k in a) {split(k,p,SUBSEP); print p[1], p[2]} if (("x","y") in a) print "in"; delete a["x","y"]; print length(a)}'
