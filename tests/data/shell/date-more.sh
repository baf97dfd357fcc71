date -u -d '@1700000000' '+%Y%m%d-%H%M%S %I %p %y %e %u %%'; date -u -d @86399 +%T
