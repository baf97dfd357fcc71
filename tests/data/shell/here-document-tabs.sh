cat <<-EOF
	one
		two
	EOF
cat <<A; cat <<B
first
A
second
B
