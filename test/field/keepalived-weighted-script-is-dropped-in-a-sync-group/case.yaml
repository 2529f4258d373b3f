source: https://github.com/acassen/keepalived/issues/2105
program: keepalived 2.2.4
command: doctor
answer: 'An instance in a sync group ignores a script that has a weight, so the check never runs: remove the weight, or track the script in the group.'
names:
  - '(remove|drop|without|no|delete|take out|leave out) (the |its |a )?.?weight|weight (to )?0|track_script.{0,60}group|sync_group.{0,60}track_script'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
