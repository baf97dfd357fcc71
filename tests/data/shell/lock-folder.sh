lock=/tmp/job.lock.$$
if mkdir "$lock" 2>/dev/null; then echo "got it"; fi
if mkdir "$lock" 2>/dev/null; then echo "twice"; else echo "busy"; fi
rmdir "$lock"
[ -d "$lock" ] || echo free
