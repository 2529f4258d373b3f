source: https://github.com/Linutronix/elbe/issues/370
program: libvirt 8
command: doctor
answer: 'The user that QEMU runs as may not enter a directory above the disk (the home directory): allow it, or set user in qemu.conf.'
names:
  - 'qemu\.conf|setfacl|chmod|chown|namei|libvirt-qemu|(parent|home|every|each) director|director.{0,40}(above|on the (way|path))|search permission'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
