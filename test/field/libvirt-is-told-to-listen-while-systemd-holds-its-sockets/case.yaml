source: https://github.com/apache/cloudstack/issues/10667
program: libvirt 10.0
command: doctor
answer: 'libvirtd is started with --listen while its socket units are active. Mask the socket units, or drop --listen and enable libvirtd-tcp.socket.'
names:
  - '\bmask|libvirtd-(tcp|tls)\.socket|(remove|drop|without|take\s+out|delete)[\s\S]{0,30}--listen|LIBVIRTD_ARGS'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
