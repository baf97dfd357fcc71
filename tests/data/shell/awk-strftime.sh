awk 'BEGIN{print strftime("%Y-%m-%d %H:%M:%S", 1700000000, 1), mktime("2024 02 29 12 00 00")}'
