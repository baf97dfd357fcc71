printf '1\n2\n3\n' | tac
printf 'abc\n' | rev
tac <<END
one
two
END
