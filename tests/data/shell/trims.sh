F=/a/b/file.tar.gz
echo ${F##*/} ${F%/*} ${F%.gz} ${F%%.*} ${F#/a} ${F#*/}
P="x*y"; echo "${P%\*y}" "${P#x}"
echo ${#F}
