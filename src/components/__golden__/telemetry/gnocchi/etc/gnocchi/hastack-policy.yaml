# Written by hastack; local changes are overwritten.
# To change an option: `config:` in the spec.

create metric: role:admin
create resource: role:admin
