source: https://github.com/embercsi/ember-csi/pull/27
program: cinder 13
command: doctor
answer: 'iscsi_helper was renamed target_helper and is ignored, so the default tgtadm is used, and tgtd does not run: set target_helper = lioadm (or start tgtd).'
names:
  - 'target_helper|lioadm|\btgtd?\b.{0,50}(not run|not start|stopped|is down)|(start|install).{0,30}\btgtd?\b'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
