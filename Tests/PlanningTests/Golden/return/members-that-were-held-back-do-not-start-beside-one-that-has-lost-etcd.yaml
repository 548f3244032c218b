# An apply was cut off after it had held two members back. `start` started both, one of them led, and the third
# dropped what only it had.
from: bases/members-have-lost-etcd
seen: { postgres-1 postgres-3: exited }
command: start
plan: |
  blocked: crm: nobody leads, and the members that run have lost etcd; expected the member with the newest data first: the others delete rows that it lacks. To do: Run matriarch recover. It shows what each member has, and you choose.
  alarm: nobody can write, as no member says that it leads
  alarm: postgres-1 does not run: its container is exited
  alarm: postgres-3 does not run: its container is exited
---
command: apply
plan: |
  [] -> #1 restart:postgres-2, dataLoss, hazard data-loss, nobody leads, and its data is the newest that is known; postgres-1 may have rows that it lacks; postgres-3 may have rows that it lacks
  [1] -> #2 start:postgres-1, it follows postgres-2
  [1] -> #3 start:postgres-3, it follows postgres-2
  note: matriarch recover --dry-run shows what postgres-1, postgres-3 may have that postgres-2 lacks
  note: run plan again once a member leads: it then shows what else differs
  alarm: nobody can write, as no member says that it leads
---
command: recover
plan: |
  alarm: nobody can write, as no member says that it leads
  alarm: postgres-1 does not run: its container is exited
  alarm: postgres-3 does not run: its container is exited
---
command: recover --keep postgres-2
plan: |
  [] -> #1 stop:postgres-2, outage, hazard outage, nobody may write until one leads
  [1] -> #2 recover:postgres-2, it goes on with its own data, whatever others wrote since
  [2] -> #3 forget-leaders, postgres-2 becomes the leader
  [3] -> #4 start:postgres-2, the cluster goes on with its data
  [4] -> #5 check:postgres-2, the others follow it only if it has what it was chosen by
  [5] -> #6 start:postgres-1, it follows postgres-2
  [5] -> #7 start:postgres-3, it follows postgres-2
  alarm: nobody can write, as no member says that it leads
---
from: bases/members-without-etcd
seen: { postgres-1 postgres-3: exited }
command: start
plan: |
  blocked: crm: nobody leads, and the members that run have lost etcd; expected the member with the newest data first: the others delete rows that it lacks. To do: Apply the manifest: it makes etcd anew, and keeps that order.
  note: etcd-1 on node-1 has no container; to create it: matriarch apply
  note: etcd-2 on node-2 has no container; to create it: matriarch apply
  note: etcd-3 on node-3 has no container; to create it: matriarch apply
  alarm: nobody can write, as no member says that it leads
  alarm: postgres-1 does not run: its container is exited
  alarm: postgres-3 does not run: its container is exited
---
command: apply
plan: |
  [] -> #1 create:etcd-1@node-1, no etcd yet
  [] -> #2 create:etcd-2@node-2, no etcd yet
  [] -> #3 create:etcd-3@node-3, no etcd yet
  [1,2,3] -> #4 restart:postgres-2, dataLoss, hazard data-loss, nobody leads, and its data is the newest that is known; postgres-1 may have rows that it lacks; postgres-3 may have rows that it lacks
  [4] -> #5 start:postgres-1, it follows postgres-2
  [4] -> #6 start:postgres-3, it follows postgres-2
  note: matriarch recover --dry-run shows what postgres-1, postgres-3 may have that postgres-2 lacks
  note: run plan again once a member leads: it then shows what else differs
  alarm: nobody can write, as no member says that it leads
---
# That shows it also where there is no etcd to found.
command: recover
plan: |
  alarm: nobody can write, as no member says that it leads
  alarm: postgres-1 does not run: its container is exited
  alarm: postgres-3 does not run: its container is exited
---
command: recover --keep postgres-2
plan: |
  blocked: etcd: it is gone, and its data too; expected one in which postgres-2 can lead. To do: Apply the manifest: it makes etcd anew. Of the members that run, the one with the newest data leads.
  alarm: nobody can write, as no member says that it leads
  alarm: postgres-1 does not run: its container is exited
  alarm: postgres-3 does not run: its container is exited
