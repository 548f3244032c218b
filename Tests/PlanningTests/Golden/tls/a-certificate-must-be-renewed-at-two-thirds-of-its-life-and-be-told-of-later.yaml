# A second before the 60th day.
from: bases/with-tls
seen: { node-1 node-2 node-3: { clock: 5190399 } }
plan:
---
seen: { node-1 node-2 node-3: { clock: 5190400 } }
plan:
details:
concerns:
---
# Day 68.
seen: { node-1 node-2 node-3: { clock: 5881600 } }
concerns:
---
# Day 82.
seen: { node-1 node-2 node-3: { clock: 7091200 } }
concerns:
