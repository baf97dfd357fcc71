echo 'foo Foo FOO' | sed 's/foo/x/I'; echo 'foo Foo FOO' | sed 's/foo/x/gI'; echo aaaa | sed 's/a/b/3'; echo aaaa | sed 's/a/b/2g'; echo ab | sed -n 's/a/x/p'; echo ab | sed -n 's/z/x/p'
