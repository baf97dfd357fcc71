mkdir d
touch -d '2024-01-01' d/a; touch -d '2024-03-01' d/b; touch -d '2024-02-01' d/c
latest=$(ls -t d | head -1)
oldest=$(ls -tr d | head -n1)
echo "$latest $oldest"
find d -type f -printf '%T@ %p\n' | sort -n | tail -1 | cut -d' ' -f2
