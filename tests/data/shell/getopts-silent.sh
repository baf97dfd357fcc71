while getopts ":x:y" o -x 1 -z -x; do echo "$o ${OPTARG-none}"; done
echo $OPTIND
