seen: { node-3: stopped }
---
seen: { node-3: { restsSince: 9000 } }
