(exit 2) | (exit 3) | true
echo "without pipefail: $?"
set -o pipefail
true | (exit 3) | true
echo "middle: $?"
(exit 2) | (exit 3) | true
echo "rightmost failure: $?"
true | true | (exit 4)
echo "last: $?"
