a=b; b=found; echo ${!a}
x=(1 2 3); r="x[1]"; echo ${!r}
ETC_A=1; ETC_B=2; echo ${!ETC_*} "${!ETC_@}"
f() { echo "${!#}" "${!1}"; }; one=yes; f one last
