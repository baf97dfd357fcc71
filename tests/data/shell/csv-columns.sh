printf 'name,port\netcd,2379\npeer,2380\n' > ports.csv
cut -d, -f2 ports.csv | tail -n +2 | paste -sd+
column -t -s, ports.csv
