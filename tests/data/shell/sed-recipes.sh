echo "lease 694d granted" | sed -E 's/^lease ([0-9a-f]+) .*/\1/'; echo "a/b/c" | sed 's#/#.#g'; echo 'k: "v"' | sed 's/.*"\(.*\)".*/\1/'
