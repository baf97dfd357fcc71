mkdir d
head -c 100 /dev/zero > d/small
head -c 5000 /dev/zero > d/middle
head -c 2000000 /dev/zero > d/large
find d -type f -size +1M
find d -type f -size -2k
find d -type f -size +4k | sort
