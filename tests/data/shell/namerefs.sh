# Variables that stand for others, and settings that change what fits.
f() { local -n r=$1; r=5; echo $r; }; x=1; f x; echo $x
l=(a b); g() { declare -n q=$1; q+=(c); echo "${q[@]} ${#q[@]} ${q[1]}"; for i in "${!q[@]}"; do echo $i; done; }; g l; echo "${l[@]}"
declare -n z=x; z=7; echo $x ${!z}; unset -n z; echo "${z:-none} $x"
mkdir -p d/e; touch d/e/f.txt d/g.txt; shopt -s globstar; echo **/*.txt; shopt -u globstar
