# What signatures of several files here have in common.

shared:
  # What any client of librados says; Cinder has a signature of its own for it.
  unusable-title: A client cannot use Ceph
  unusable-pattern: /Error connecting to ceph cluster|rados\.(?:TimedOut|ObjectNotFound)(?![^\n]{0,80}(?:error (?:opening pool|calling conf_read|connecting to the)|Ioctx\.|[Ff]ailed to (?:read|stat|remove|get)))|(?<!\[errno \d{1,3}\] [^\n]{0,60})error connecting to the cluster/
  unusable-hints:
    - Error connecting to ceph
    - rados.
    - error connecting to the cluster
