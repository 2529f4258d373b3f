# What destructive steps put at risk. The text is printed before the step.

shared:
  disk: erases the device; confirm which one it is and that nothing on it is needed
  osd: discards the data of the OSD; other OSDs must hold all of it
  cluster: deletes the cluster and its data
  deletion: deletes data permanently
  member: discards what only this member holds
  writes: can lose recent writes; copy the data first
  bootstrap: on the wrong member this loses committed writes; copy the data directory of every member first
  split-brain: if the other side still runs, both write and corrupt the data
  repair: can discard data; take a copy or snapshot first
  binary-logs: deletes logs that replicas and restores may need
  local-replica: overwrites the DRBD replica or metadata on this host
  peer-replica: overwrites the DRBD replica of the peer
  messages: deletes queued messages
  broker: deletes the queues, messages and accounts of the broker
  records: deletes records or configuration; save them first and confirm that nothing uses them
  memory: loses what the guest, host or client has not written to disk
  traffic: cuts the traffic that uses it
  evacuation: local disks are rebuilt from the image; the old host must be powered off
  guard: overrides a safety check
  state: overrides the recorded state; confirm that no operation is still running
  irreversible: cannot be undone
