date -u -d '2024-03-05 07:08:09' '+%a %A %b %B %C %d %D %e %F %G %g %H %I %j %k %l %m %M %p %P %q %r %R %s %S %T %u %U %V %w %W %x %X %y %Y %z %:z %Z %%'
date -u -d '2024-03-05 07:08:09.5' '+%-d %_d %03d %^a %N %3N %-H'
