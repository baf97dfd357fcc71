HOME=/h; echo ~ ~/a a~ "~" x=~/b; d=~/c; echo $d; p=~/a:~/b; echo $p
