# What signatures of several files here have in common.

shared:
  alone: 'This host forms a cluster of its own without quorum: nothing runs on it.'
