printf 'one\ntwo\n' > f; sed '1a\  two' f; sed '1a  two' f; sed '1a\
  next' f; sed '2i before' f; sed '1c\
x\
y' f; sed '$a end' f; sed -e '1i\' -e '  x' f
