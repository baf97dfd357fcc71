i=0
while [ $i -lt 3 ]; do i=`expr $i + 1`; echo $i; done
expr length 'hello'
expr "etcd-v3.5.9" : 'etcd-v\(.*\)'
expr 5 \> 3 > /dev/null && echo more
