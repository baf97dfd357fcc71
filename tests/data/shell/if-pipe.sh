if echo abc | grep -q b; then echo found; fi
if [ "$(echo x)" = x ]; then echo same; fi
