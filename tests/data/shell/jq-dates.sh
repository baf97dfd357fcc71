jq -nr '1700000000 | todate, strftime("%Y/%m/%d %H:%M")'
jq -n '"2023-11-14T22:13:20Z" | fromdate'
jq -nc '"2024-02-29" | strptime("%Y-%m-%d") | ., mktime'
jq -nc '0 | gmtime'
