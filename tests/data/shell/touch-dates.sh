touch -d '2024-02-29 10:00' a
touch -r a b
touch -t 202401010000 c
stat -c '%y %n' a b c | cut -c1-16,36-
touch -c none; ls
