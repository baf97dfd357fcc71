export ROLE=dev; awk 'BEGIN{print ENVIRON["ROLE"], length(ENVIRON["NOPE"])}'
