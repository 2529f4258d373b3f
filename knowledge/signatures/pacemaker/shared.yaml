# What signatures of several files here have in common.

shared:
  unfenced: A dead host is not fenced, and its resources start nowhere else.
  cleanup: 'Mended: `pcs resource cleanup RESOURCE`'
