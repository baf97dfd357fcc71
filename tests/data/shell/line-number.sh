echo $LINENO
for i in 1 2; do
  echo "$i $LINENO"
done
cat <<END
a
END
echo "$LINENO ${LINENO}"
