# A group may read a Secret's files, and an enclave takes only a file of its own.
cd /secret
if [ -e own ] && [ -e former ] && ! cmp -s own former; then
  echo "this node's own Secret holds another key than its cluster's former Secret; copy the former key into it" >&2
  exit 1
elif [ -e own ]; then
  install -m 0600 own /sealing/key
elif [ -e former ]; then
  echo "warning: this host can read the sealing keys of the whole cluster; give each node a Secret of its own" >&2
  install -m 0600 former /sealing/key
else
  echo "this node's Secret sealing-key-N is missing" >&2
  exit 1
fi
