export ROLE=dev; jq -nr '$ENV.ROLE, env.ROLE'
