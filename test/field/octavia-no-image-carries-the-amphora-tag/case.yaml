source: https://github.com/canonical/stsstack-bundles/issues/151
program: octavia yoga
command: doctor
answer: 'No image in Glance has the tag that amp_image_tag names: upload the amphora image and tag it (openstack image set --tag).'
names:
  - 'amp_image_tag|--tag|no .{0,30}image.{0,50}\btag|(upload|register).{0,50}image|tag the .{0,20}image'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
