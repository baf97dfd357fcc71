set -e; x=$(false) || true; echo go; f() { return 1; }; f && echo n; echo still; ! true; echo more; x=$(false); echo never
