printf 'PUT\nDELETE\nGET\n' | awk '{switch($0) {case "PUT": print "w"; break; case /^DEL/: print "d"; break; default: print "?"}}'
