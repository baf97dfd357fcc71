exec 2>&1; echo hi >&2
