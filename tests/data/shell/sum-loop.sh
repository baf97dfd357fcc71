x=3; while ((x-- > 0)); do echo $x; done; echo $x
