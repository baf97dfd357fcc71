f() { local i; for i in 1 2; do echo $i; done; }; i=9; f; echo $i
