printf 'a\nb\nc\n' > want; printf 'b\nc\nd\n' > have
echo "missing: $(comm -23 want have)"
echo "extra: $(comm -13 want have)"
comm -12 want have
