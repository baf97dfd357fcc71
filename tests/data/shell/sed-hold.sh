printf '1\n2\n3\n' > f; sed '1!G;h;$!d' f; sed 'x;1d;G' f; sed -n 'H;${x;s/\n/,/g;p}' f
