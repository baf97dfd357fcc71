echo "a  b" | awk '{print $1"-"$2}'; echo "x=1,y=2" | awk -F'[=,]' '{print $2+$4}'; echo 3 | awk '{print $1*1.5, $1/7, int(7/2), 1e6, 100000*100000}'
