echo 'leader changed at term 12' | awk '{if (match($0,/term [0-9]+/)) print RSTART, RLENGTH, substr($0,RSTART,RLENGTH)}'
echo 'a=1,b=22' | awk '{while (match($0,/[0-9]+/)) {print substr($0,RSTART,RLENGTH); $0=substr($0,RSTART+RLENGTH)}}'
