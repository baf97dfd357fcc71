echo abc | sed 'y/abc/xyz/'; echo 'a/b' | sed 'y/\//-/'; echo 'één' | sed 's/./x/g;y/x/é/'
