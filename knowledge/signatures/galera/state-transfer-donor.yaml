# Finding a donor in Galera, and choosing between IST and SST.

signatures:
  - id: galera.full-transfer
    severity: info
    layer: database
    title: A member needs a full or partial state transfer
    pattern: '/State transfer required|Failed to prepare for incremental state transfer: Local state|Gap in state sequence\. Need state transfer|Local state UUID \S{1,60} does not match group state/'
    hints:
      - does not match group state
      - State transfer required
      - 'incremental state transfer: Local state'
      - Gap in state sequence
    says: member rejoins and needs a state transfer
    symptom: Writes stall for 0.5 to 3 s while it joins.
    meaning: 'It was away or is new. It gets only the missing writes (IST) if the gcache of the donor still has them, else a full copy (SST). "Local state UUID does not match" and "IST will be unavailable" only announce the full copy: if that fails, its own error follows.'
    now:
      - 'Nothing. To tell which it was, look for "Running IST" in the log: "SST received" is written after a partial transfer too'
    prevent: gcache.size.
    source: 'Galera: galera/src/replicator_smm.cpp; measured: rejoin gap 0.5-3 s'
    audit: [DB11]
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Local state UUID (00000000-0000-0000-0000-000000000000) does not match group state UUID (5f1e0c2a)'
      - '2026-11-21 12:03:04 0 [Warning] WSREP: Gap in state sequence. Need state transfer.'
      - '2026-11-21 12:03:04 0 [Note] WSREP: State transfer required:'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: State transfer complete'

  - id: galera.ist-failed
    severity: critical
    layer: database
    title: A partial transfer (IST) failed
    pattern: /\bIST failed|\bIST sender,? failed to (?:serve|connect)|IST didn't contain all write sets|Failed to open IST listener at (?<at>\S+)|got exception while reading IST stream/
    hints:
      - while reading IST stream
      - IST failed
      - IST sender
      - IST didn't contain
      - Failed to open IST listener
    says: partial state transfer failed at {at}
    symptom: The member ends, or falls back to a full copy.
    meaning: Port 4568 is closed or taken, or the connection broke. Behind NAT or in a container the joiner cannot listen on its wsrep_node_address, or names an address that the donor cannot reach.
    now:
      - '`nc -vz JOINER 4568` from the donor'
      - 'Behind NAT: `ist.recv_addr=OUTER_ADDRESS; ist.recv_bind=INNER_ADDRESS` in wsrep_provider_options'
      - '`systemctl restart mariadb` on the joiner'
    prevent: Ports 4444, 4567 and 4568 open between all members.
    source: 'Galera: galera/src/ist.cpp'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: got exception while reading IST stream: Unsupported CC action version: 71 (Protocol error)'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: receiving IST failed, node restart required: IST receiver reported error: 71 (Protocol error)'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: async IST sender failed to serve tcp://10.0.0.12:4568: ist send failed: asio.system:104'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Receiving IST: 12 writesets, seqnos 5-17'
      - '2026-11-21 12:03:04 0 [Note] WSREP: async IST sender served'

  - id: galera.cache-too-short
    severity: info
    layer: database
    title: The donor no longer has the changes that a member missed
    pattern: /not found from cache, falling back to SST/
    hints: ['not found from cache, falling back to SST']
    says: the donor no longer has the changes that a member missed
    symptom: The member takes a full copy, which lasts long.
    meaning: More was written while it was away than gcache.size holds, or the donor was restarted without gcache.recover.
    now:
      - Let the copy run to its end
    prevent: Write `gcache.size=2G; gcache.recover=yes`, or more, in wsrep_provider_options.
    source: Galera galera/src/replicator_str.cpp
    audit: [DB11]
    matches:
      - '2026-11-21 12:03:04 0 [Note] WSREP: IST first seqno 55 not found from cache, falling back to SST'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: IST request: 5a1b:54-99'

  - id: galera.needs-restart
    severity: info
    layer: database
    title: A running member cannot take a full copy
    pattern: /state snapshot transfer method which cannot be performed on a running server/
    hints: [cannot be performed on a running server]
    says: This member cannot take a full copy while it runs
    symptom: If the changes that it lacks are no longer in the cache of a donor, it stays out or ends.
    meaning: It lost the cluster and came back without a restart. Only an incremental transfer is possible now.
    now:
      - 'If it does not become Synced: `systemctl restart mariadb` on this member'
    prevent: A larger `gcache.size`.
    source: 'MariaDB: sql/wsrep_sst.cc'
    audit: [DB11]
    matches:
      - "2026-11-21 12:03:04 0 [Note] WSREP: You have configured 'mariabackup' state snapshot transfer method which cannot be performed on a running server. Wsrep provider won't be able to fall back to it"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Prepared SST request: mariabackup'

  - id: galera.no-donor
    severity: warning
    layer: database
    title: No member can give a joining one its data
    pattern: '/impossible to select State Transfer donor: (?<why>.*)|Requesting state transfer failed: -?\d+ ?\((?<reason>[^)]*)\)/'
    hints: [impossible to select State Transfer donor, Requesting state transfer failed]
    says: no donor for a joining member ({why}{reason})
    symptom: The member waits and is not used.
    meaning: 'The others are busy: one gives its data to another member, or none is synced. wsrep_sst_donor may name one that is away.'
    now:
      - 'One member at a time: start the next when the last is `Synced`'
      - '`mariadb -e "show status like ''wsrep_local_state_comment''"` on the others'
      - '`grep -rn wsrep_sst_donor /etc/mysql`: end the list with a comma, then any other may serve'
    prevent: Start members one after another.
    source: 'Galera: gcs/src/gcs_group.cpp; galera/src/replicator_str.cpp'
    atLeast: 5
    matches:
      - "2026-11-21 12:03:04 0 [Warning] WSREP: Member 1.0 (ctl2) requested state transfer from '*any*', but it is impossible to select State Transfer donor: Resource temporarily unavailable"
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: Member 1.0 (ctl2) requested state transfer from '*any*'. Selected 0.0 (ctl1)(SYNCED) as donor."

  - id: galera.donor-unknown
    severity: critical
    layer: database
    title: The donor that a member asks for is not available
    pattern: '/State transfer request failed unrecoverably: (?:11[23]\b|Requested donor is not available)|Requesting state transfer failed: Requested donor is not available/'
    hints: [Requesting state transfer failed, State transfer request failed unrecoverably]
    says: the donor that a member asks for is not available
    symptom: The member does not join.
    meaning: 'This is not about the network: wsrep_sst_donor has an address, or the name of a member that is down, has no data yet or does not exist. "Host is down": it names this member itself.'
    now:
      - Write the wsrep_node_name of a Synced member with a comma behind it, or remove wsrep_sst_donor; start again
    prevent: Leave the choice of the donor to Galera.
    source: Galera galera/src/replicator_str.cpp
    audit: [DB88]
    matches:
      - '2026-11-21  3:16:47 2 [ERROR] WSREP: Requesting state transfer failed: Requested donor is not available'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: State transfer request failed unrecoverably: 113 (No route to host). Most likely it is due to inability to communicate with the cluster primary component. Restart required.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Requesting state transfer: success, donor: 0'

  - id: galera.named-donor-away
    severity: critical
    layer: database
    title: The member that wsrep_sst_donor names cannot give its data
    pattern: '/requested state transfer from ''(?!\*any\*)(?<donor>[^'']{1,120})'', but it is impossible to select State Transfer donor: (?:Requested donor is not available|No route to host|Host is down)/'
    hints: [impossible to select State Transfer donor]
    says: there is no donor {donor}
    symptom: <<galera.out>>
    meaning: wsrep_sst_donor takes the wsrep_node_name of a member, not its address. That member is away, is this one, or has another name.
    now:
      - Remove wsrep_sst_donor, or correct it and end it with a comma; start the member
    prevent: 'End the list with a comma: then any other may serve.'
    source: MariaDB 11.8, tried
    audit: [DB28]
    matches:
      - "2026-11-21 12:03:04 0 [Warning] WSREP: Member 1.0 (ctl2) requested state transfer from 'ctl9', but it is impossible to select State Transfer donor: Requested donor is not available"
    nearMisses:
      - "2026-11-21 12:03:04 0 [Warning] WSREP: Member 1.0 (ctl2) requested state transfer from '*any*', but it is impossible to select State Transfer donor: Resource temporarily unavailable"

  - id: galera.donor-awaited-too-long
    severity: critical
    layer: database
    title: A joining member gives up waiting for a donor
    pattern: /(?:Slave|Replica) queue grew too long while trying to request state transfer/
    hints: [queue grew too long while trying]
    says: the joiner found no donor before its queue was full
    symptom: <<galera.out>>
    meaning: 'No other member was synced for a long time while writes went on: they gave copies to others, or wsrep_desync was on.'
    now:
      - '`mariadb -e "show status like ''wsrep_local_state_comment''"` on the others; when one is Synced, start this member again'
    prevent: Let one member join at a time.
    source: Galera galera/src/replicator_str.cpp
    matches:
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: Slave queue grew too long while trying to request state transfer 3600 time(s). Please make sure that there is at least one fully synced member in the group. Application must be restarted.'
    nearMisses:
      - '2026-12-27 12:43:02 0 [Warning] WSREP: Requesting state transfer: success after 3 tries, donor: 0'

  - id: galera.donor-left
    severity: warning
    layer: database
    title: The donor left during a state transfer
    pattern: /Donor \S{1,60} is no longer in the group/
    hints: [is no longer in the group. State transfer]
    says: the donor left during a state transfer
    symptom: The member that joins ends.
    meaning: The donor was stopped, crashed, or was dropped because the copy filled its link or disk.
    now:
      - Read the donor's log at that time
      - When a member is Synced again, start the joiner anew; `rlimit` under [sst] slows the copy (it needs pv)
    prevent: Restart no member while another joins.
    source: Galera gcs/src/gcs_group.cpp
    matches:
      - '2026-11-21 12:03:04 0 [Warning] WSREP: Donor 5a1b2c3d-0000-11ee-8000-0242ac110002 is no longer in the group. State transfer cannot be completed, need to abort.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Member 0.0 (db1) synced with group.'

  - id: galera.secret-differs
    severity: warning
    layer: database
    title: The copy comes from another donor than the one that was asked
    pattern: /Donor does not know my secret/
    hints: [Donor does not know my secret]
    says: the copy comes from another donor than the one that was asked
    symptom: The member does not join.
    meaning: The script of the donor is of an older release and does not return the secret, or an earlier transfer still sends to port 4444.
    now:
      - Bring all members to the same release; look for an old wsrep_sst script or socat on the others, then start the joiner anew
    prevent: Upgrade members one by one, without a full copy in between.
    source: MariaDB scripts/wsrep_sst_mariabackup.sh
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] Donor does not know my secret! (20261121 12:03:04.000)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [INFO] Waiting for SST streaming to complete!'

  - id: galera.wrong-state
    severity: critical
    layer: database
    title: A member was given a wrong state
    pattern: '/Application received wrong state|(?<!incremental state transfer: )Local state UUID \S+ is different from|Application state transfer failed\. This is unrecoverable/'
    hints: [Application received wrong state, 'Local state UUID ', Application state transfer failed]
    vague: true
    says: the state transfer gave a wrong state
    symptom: The member ends and does not join.
    meaning: 'The copy belongs to another cluster, or broke off: then an error of WSREP_SST above is the cause, to be mended first.'
    now:
      - <<galera.rebuild>>
    prevent: One wsrep_cluster_name per cluster; enough room on the joiner.
    source: 'Galera: galera/src/replicator_str.cpp'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Application received wrong state:'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Local state UUID 1a2b3c4d is different from group state UUID 5e6f7a8b, and SST request is null: restart required.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Warning] WSREP: Failed to prepare for incremental state transfer: Local state UUID (00000000-0000-0000-0000-000000000000) does not match group state UUID (1a2b): 1 (Operation not permitted)'
      - '2026-11-21 12:03:04 0 [Note] WSREP: Application state transfer complete'
