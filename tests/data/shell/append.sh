X=a; X+=b; X+="c d"; echo "$X"
