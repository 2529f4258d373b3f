# Written by hastack; local changes are overwritten.
# To change an option: `config:` in the spec.

set_image_location: "role:admin or role:service or service_roles:service"
add_image_location: "role:admin or role:service or service_roles:service"
