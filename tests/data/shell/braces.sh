echo {1..5} a{b,c}d {3..1} {01..03}
for i in {1..3}; do echo k$i; done
echo "{1..3}" '{a,b}' {x}
