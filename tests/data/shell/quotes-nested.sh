echo "$(echo "nested $(echo "deep \"q\"")")"
