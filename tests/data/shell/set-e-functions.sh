set -e
f() { false; echo inside; }
f || echo caught
if f; then echo yes; fi
! f
f && echo and
echo after
f
echo never
