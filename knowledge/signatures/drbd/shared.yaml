# What signatures of several files here have in common.

shared:
  one-copy: 'Services run with one copy: a second fault loses data.'
