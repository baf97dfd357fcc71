awk 'BEGIN{print 1/3, 0.1+0.2, 1e6, 1e17, 2^53, 100000*100000, 7%3, -7%3, 2**0.5}'
awk 'BEGIN{OFMT="%.2f"; x=3.14159; print x, x ""; CONVFMT="%.3g"; print (x "")}'
awk 'BEGIN{print 10<9, "10"<"9", "abc"<"b"}'; echo '10 9' | awk '{print ($1<$2), ($1<"9")}'
