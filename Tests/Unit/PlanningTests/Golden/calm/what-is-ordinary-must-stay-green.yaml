# A report of some minutes, while sessions wait for others that end soon. An application's own locks made a healthy
# cluster red, as did what is declared so.
from: bases/the-leader-says-how-it-is
seen:
  postgres-1:
    postgres:
      transaction: { seconds: 400, user: bi, application: report }
      oldest: { seconds: 400, user: bi, application: report }
      waiting: 3
concerns: |
  exit 0
---
# A replica for reports, as the only one.
applied:
  postgres: { replicas: 1, members: { postgres-2: { tags: { nofailover: true } }, postgres-3: null } }
concerns: |
  exit 0
