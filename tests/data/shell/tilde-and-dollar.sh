echo "a$" $ "$" 5$
echo "cost: \$5"
