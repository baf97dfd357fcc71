awk 'function max(a, b) { return a > b ? a : b } BEGIN { print max(3, 7), max("a", "b") }'
awk 'function fact(n) { return n < 2 ? 1 : n * fact(n - 1) } BEGIN { print fact(10), fact(20) }'
