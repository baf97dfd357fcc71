v=abc; case $v in *b*) echo has;; esac; case "$v" in "*b*") echo lit;; *) echo other;; esac
