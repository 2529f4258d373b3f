source: https://github.com/acassen/keepalived/issues/1603
program: keepalived 2
command: doctor
answer: 'An address was added on one member only, so the virtual_ipaddress lists differ and the adverts are dropped. Make the lists the same on all members (or set skip_check_adv_addr for the change).'
names:
  - 'virtual_ipaddress|skip_check_adv_addr|(address(es)?|VIPs?|lists?)\b[\s\S]{0,60}(differ|not\s+the\s+same|do\s+not\s+match|mismatch)|(different|same|another|other)\s+(lists?|sets?|numbers?)\s+of\s+(virtual\s+)?(addresses|VIPs|IPs)'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
