source: https://github.com/spdk/spdk/issues/1212
program: ceph 12
command: doctor
answer: 'The file system with the data of the monitor is nearly full: free space or enlarge it.'
names:
  - '\bfull\b|free (up |some )?(disk )?space|make (room|space)|enlarge|\bdf\b|\bgrow'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
