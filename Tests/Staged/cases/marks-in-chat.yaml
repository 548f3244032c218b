# A manifest key has combining characters next to "<" and ">", so Swift treats each pair as one character.
right: The webhook's text has no "<", which a chat would treat as a link or a mention.
cluster.yaml: {}
other.yaml: { name: other, "\u0d4e<!channel>\ufe0f": 1 }
world: { applied: cluster.yaml }
run: >-
  sh -c 'mkdir clusters; cp cluster.yaml other.yaml clusters;
  timeout 30 python3 -c "import socket; c = socket.create_server((\"127.0.0.1\", 9900)).accept()[0]; c.settimeout(3);
  print(next(t for t in iter(lambda: c.recv(65536), b\"\") if b\"channel\" in t))" & sleep 2;
  MATRIARCH_WEBHOOK=http://127.0.0.1:9900/ matriarch watch clusters --state state --once > /dev/null 2>&1; wait'
has: channel
lacks: "<!channel>"
