mkdir -p conf.d
echo 'port=1' > conf.d/a.conf
echo 'port=2' > conf.d/b.conf
find conf.d -name '*.conf' -exec sed -i 's/port/PORT/' {} +
cat conf.d/*.conf
find conf.d -name '*.conf' -exec grep -q 2 {} \; -print
