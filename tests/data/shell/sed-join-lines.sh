printf 'a\nb\nc\n' > f; sed ':a;N;$!ba;s/\n/,/g' f; sed 'N;s/\n/-/' f; sed '$!N;P;D' f
