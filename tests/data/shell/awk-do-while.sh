awk 'BEGIN{do {i++; if (i==2) continue; if (i>4) break; printf "%d ", i} while (1); print ""}'
