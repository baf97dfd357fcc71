echo {"a b",c}d x{1,2}"y z" {a,b}\ {c,d}
echo "{a,b}" \{a,b} {a} {} a{b}c ${HOME:+x}{1,2}
