if true; then echo yes; else echo no; fi
if false; then echo yes; elif [ 1 = 1 ]; then echo elif; else echo no; fi
if false; then echo x; fi; echo $?
if ! false; then echo not; fi
