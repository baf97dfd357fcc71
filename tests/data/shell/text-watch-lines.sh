printf 'PUT\nk\nv\nDELETE\nk\n\n' > w; awk 'NR%3==1{t=$0} NR%3==2{k=$0} NR%3==0{print t, k "=" $0}' w; sed 'N;N;s/\n/ /g' w
