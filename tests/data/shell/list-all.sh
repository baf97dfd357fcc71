mkdir d; touch d/.hidden d/seen; mkdir d/sub
ls d; ls -A d; ls -a d | wc -l
ls -d d/*/; ls -p d | grep -v /
ls -R d
