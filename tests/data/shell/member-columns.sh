L="8211f1d0f64f3269, started, infra1, http://127.0.0.1:12380, http://127.0.0.1:2379, false"
echo "$L" | cut -d, -f1
echo "$L" | awk -F', ' '{print $3, $5}'
echo "$L" | sed 's/,.*//'
