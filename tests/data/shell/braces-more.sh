echo {a..e} {1..10..3} x{1,2}{a,b} {a,b
