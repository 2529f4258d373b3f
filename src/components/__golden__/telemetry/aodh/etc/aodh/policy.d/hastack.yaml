# Written by hastack; local changes are overwritten.
# To change an option: `config:` in the spec.

"telemetry:create_alarm": "role:member"
"telemetry:change_alarm": "rule:context_is_admin or (role:member and project_id:%(project_id)s)"
"telemetry:change_alarm_state": "rule:context_is_admin or (role:member and project_id:%(project_id)s)"
"telemetry:delete_alarm": "rule:context_is_admin or (role:member and project_id:%(project_id)s)"
