printf '%s\n' "$(printf 'a\n\nb')" | while IFS= read -r l; do echo "<$l>"; done
