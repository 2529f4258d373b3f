source: https://github.com/stackhpc/ansible-role-libvirt-host/issues/66
program: libvirt
command: doctor
answer: 'At boot the socket unit binds an address that the host does not have yet. Set FreeBind=true or order it after network-online.target.'
names:
  - 'FreeBind|network-online|nonlocal_bind|address[\s\S]{0,60}(not\s+yet|not\s+have|not\s+(up|there|assigned|configured))|before[\s\S]{0,40}(address|network)|not\s+have[\s\S]{0,20}address'
added: 2026-12-26T15:00:00Z
labelled: model
first: missed
now: found
