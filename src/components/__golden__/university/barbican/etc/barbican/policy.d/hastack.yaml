# Written by hastack; local changes are overwritten.
# To change an option: `config:` in the spec.

"secret:decrypt": "role:admin or (rule:secret_project_member and (rule:secret_owner or rule:secret_is_not_private)) or rule:secret_acl_read"
"secret:delete": "(role:admin and role:service) or rule:secret_project_admin or (rule:secret_project_member and (rule:secret_owner or rule:secret_is_not_private))"
