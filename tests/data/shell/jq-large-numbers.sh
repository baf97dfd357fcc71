echo '{"header":{"member_id":10501334649042878790,"raft_term":2},"kvs":[{"key":"Zm9v","lease":7587862094983888907}]}' | jq '.header.member_id, .kvs[0].lease'
