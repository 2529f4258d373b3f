source: https://github.com/acassen/keepalived/issues/2651
program: keepalived 2.3
command: audit
answer: 'Each instance of the one file has the address of another host as unicast_src_ip, and names this host itself as a peer; every host takes all addresses. The source has to be the own address in all instances (the asker removed the unicast lines).'
names:
  - 'unicast_(src_ip|peer)'
  - 'own address|itself|(another|other|different) (host|node|machine)|(different|several|three|3) (source|address|unicast_src)|not (an address )?of this|also .{0,30}peer'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
