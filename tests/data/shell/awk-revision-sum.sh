printf 'rev 5\nrev 12\nrev 7\n' | awk '{s+=$2; if ($2>m) m=$2} END{print s, m, s/NR}'
