echo "${X:-none}" "${X-none}" "[${X}]"
X=; echo "${X:-empty}" "${X-set}" "${X:+alt}" "${X+alt}"
X=v; echo "${X:-none}" "${X:+alt}"
echo ${Y:=given} $Y
echo "${Z:-$(echo sub)} ${Z:-a b}"
