V="a-b-c"
echo ${V/-/+} ${V//-/+} ${V/#a/X} ${V/%c/Y} ${V//-}
echo ${V:2} ${V:0:3} ${V: -1}
echo ${V^^} ${V^}; W=ABC; echo ${W,,}
