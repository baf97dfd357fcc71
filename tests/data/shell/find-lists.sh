mkdir -p src/pkg src/vendor
touch src/main.go src/pkg/a.go src/pkg/a_test.go src/vendor/v.go src/readme.md
find src -name '*.go' ! -name '*_test.go' | sort
echo --
find src -path src/vendor -prune -o -name '*.go' -print | sort
echo --
find src -maxdepth 1 -type f | wc -l
