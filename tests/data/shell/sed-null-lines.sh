printf 'a\nb\n' | sed -z 's/\n/,/g'; echo; printf 'a\tb\\\\' | sed -n l; printf 'a\nb\n' > f; sed -s '1i x' f f
