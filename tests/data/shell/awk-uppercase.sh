echo 'leader of três' | awk '{print toupper($1), toupper(substr($1,1,1)) substr($1,2), length($3), toupper($3)}'
