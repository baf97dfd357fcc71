echo 'http://a:2379,http://b:2379' | sed 's#http://##g;s/,/ /g'; echo 'a:2379' | sed -E 's/:([0-9]+)$/ port \1/'
