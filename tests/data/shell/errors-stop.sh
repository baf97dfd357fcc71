set -e
mkdir out
cp missing out/ 2>/dev/null || echo "no source"
rm -f missing
rm missing 2>/dev/null
echo "never"
