# Files go through a container and come back.
right: Three megabytes of any bytes come back as they are, and a closed pipe is an error.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: >-
  sh -c 'head -c 3000000 /dev/urandom > there;
  matriarch run cluster.yaml postgres-1 -- cat < there > back && cmp there back && echo the same;
  matriarch run cluster.yaml postgres-1 -- sh -c "echo wrong >&2; exit 7" 2> errors; echo $? $(cat errors);
  { matriarch run cluster.yaml postgres-1 -- yes; echo "ended with $?" >&2; } | head -n 1'
has: [the same, 7 wrong, "interrupted by a local error: writing the command's output: Broken pipe", ended with 1]
