mkdir rel
echo one > rel/a
echo two > rel/b
(sha256sum rel/a rel/b) > SHA256SUMS
sha256sum -c SHA256SUMS
echo three > rel/b
sha256sum -c SHA256SUMS 2>/dev/null || echo "do not install"
sha256sum rel/a | cut -d' ' -f1 | cut -c1-12
