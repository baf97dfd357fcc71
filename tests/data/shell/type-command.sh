command -v echo > /dev/null && echo there
type f 2>/dev/null || echo missing
