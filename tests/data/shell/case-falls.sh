f() { case $1 in a) echo a;& b) echo b;; c) echo c;;& *) echo any;; esac; }
f a; f b; f c; f d
