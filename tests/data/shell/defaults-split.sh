echo "${HOME_X:-$(echo a b)}" ${Q:-a   b} "${Q:-a   b}"
