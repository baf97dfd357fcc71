awk 'BEGIN{for (i=1;i<=3;i++) print i > "out"; close("out"); print 4 >> "out"}'; cat out
awk 'BEGIN{print "b\na" | "sort"; close("sort"); print "end"}'
