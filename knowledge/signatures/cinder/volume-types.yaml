# Volume types of Cinder, encryption, retype and migration.

signatures:
  - id: cinder.type-missing
    severity: warning
    layer: service
    title: A volume type does not exist
    pattern: /Default volume type (?:is not|not|can not be) found|default volume type (?<type>\S+) cannot be found|Volume type with name (?<name>\S+) could not be found/
    hints: ['Default volume type ', 'the default volume type ', 'Volume type with name ']
    says: volume type {type}{name} does not exist
    symptom: Volumes cannot be created without naming a type, nor instances that boot from a new one.
    meaning: '`default_volume_type` in cinder.conf names a type that was never made or was renamed; or the request names a wrong one.'
    now:
      - '`openstack volume type list --long`; `grep ^default_volume_type /etc/cinder/cinder.conf`'
      - '`openstack volume type create --property volume_backend_name=BACKEND NAME`'
    prevent: Make the type in the same step that sets the option.
    source: 'cinder: cinder/volume/volume_types.py, cinder/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Default volume type can not be found.
      - '2026-11-21 12:03:04.123 7 ERROR cinder.volume.volume_types [req-1 - - - - -] Default volume type is not found. Please check default_volume_type config:'
      - 2026-11-21T12:03:04.123456789Z The request cannot be fulfilled as the default volume type ceph cannot be found. (HTTP 500)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z The volume type 5d1c3a52 is a default volume type and cannot be deleted.

  - id: cinder.type-not-compatible
    severity: info
    layer: service
    title: A copy must have a volume type that fits its source
    pattern: /requested type is not compatible/
    hints: [requested type is not compatible]
    says: a copy must have a volume type that fits its source
    symptom: No volume is made from the snapshot or volume.
    meaning: The copy is made on the back end of the source, with its encryption.
    now:
      - Leave out the type; then `openstack volume set --type TYPE --retype-policy on-demand VOLUME`
    prevent: Copy first, change the type afterwards.
    source: 'cinder: cinder/volume/api.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid input received: Invalid volume_type provided: ssd (requested type is not compatible; either match source volume, or omit type argument). (HTTP 400)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Create volume request issued successfully.

  - id: cinder.type-size-limits
    severity: info
    layer: service
    title: The volume type does not allow this size
    pattern: /is less than the minimum required size of|is greater than the maximum allowable size of/
    hints: [is less than the minimum required size of, is greater than the maximum allowable size of]
    says: the volume type does not allow this size
    symptom: The volume is not made or extended.
    meaning: The type has `provisioning:min_vol_size` or `provisioning:max_vol_size`.
    now:
      - '`openstack volume type show TYPE`; choose another size or type'
    prevent: Name the limits in the description of the type.
    source: 'cinder: cinder/volume/volume_types.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Invalid input received: Specified volume size of '1' is less than the minimum required size of '10' for volume type 'ssd'."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Extend volume request issued successfully.

  - id: cinder.type-is-public
    severity: info
    layer: service
    title: A public volume type has no list of projects
    pattern: /Type access modification is not applicable to public/
    hints: [Type access modification is not applicable to public]
    says: a public volume type has no list of projects
    symptom: The project is not added.
    meaning: Every project can use it already.
    now:
      - '`openstack volume type set --private TYPE`, then `--project PROJECT` for each one that needs it'
    prevent: Make restricted types private from the start.
    source: 'cinder: cinder/volume/group_types.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid volume type: Type access modification is not applicable to public volume type.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Volume type access added.

  - id: cinder.default-type-stays
    severity: info
    layer: service
    title: The default volume type cannot be deleted
    pattern: /is a default volume type and cannot be deleted/
    hints: [is a default volume type and cannot be deleted]
    says: the default volume type cannot be deleted
    symptom: The type stays.
    meaning: Cinder needs a type for requests that name none.
    now:
      - Name another in `default_volume_type` of cinder.conf and restart cinder-api; `cinder default-type-list` shows those of projects
    prevent: Set the default before removing `__DEFAULT__`.
    source: 'cinder: cinder/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The volume type 3f is a default volume type and cannot be deleted.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Request to delete volume type 3f has been accepted.

  - id: cinder.multiattach-by-type
    severity: info
    layer: service
    title: Sharing a volume is a property of its type
    pattern: /multiattach parameter has been removed/
    hints: [multiattach parameter has been]
    says: '`multiattach` in a request is refused'
    symptom: The volume is not made.
    meaning: The client or template asks in the old way.
    now:
      - '`openstack volume type create --property multiattach="<is> True" shared`; make the volume with this type, without the parameter'
    prevent: Upgrade clients and templates with Cinder.
    source: 'Cinder: cinder/api/v3/volumes.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z multiattach parameter has been removed. The default behavior is to use multiattach enabled volume types.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] multiattach: False'

  - id: cinder.qos-in-use
    severity: info
    layer: service
    title: Volume types still use the QoS specification
    pattern: /is still associated with entities/
    hints: [is still associated with entities]
    says: volume types still use the QoS specification
    symptom: It is not deleted.
    meaning: Types refer to it.
    now:
      - '`openstack volume qos disassociate --all QOS`'
    prevent: Take it off the types first.
    source: 'cinder: cinder/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z QoS Specs 3f is still associated with entities.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z QoS Specs 3f deleted.

  - id: cinder.encrypted-cannot
    severity: info
    layer: service
    title: An encrypted volume cannot do this
    pattern: /Multiattach cannot be used with encrypted|Unmanaging encrypted volumes is not supported|Managing to an encrypted volume type is not|Retype requested both encryption and multi-attach|transferring encrypted volume is not supported/
    hints:
      - Multiattach cannot be used with encrypted
      - Unmanaging encrypted volumes is not supported
      - Managing to an encrypted volume type is not
      - Retype requested both encryption and multi-attach
      - transferring encrypted volume is not supported
    says: an encrypted volume cannot do this
    symptom: The request is refused.
    meaning: Its key belongs to one volume, one project and one attachment.
    now:
      - Use a type without encryption for this. A change of type copies the data and leaves it unencrypted
    prevent: Types for encryption and for multiattach apart.
    source: 'cinder: cinder/volume/flows/api/create_volume.py; cinder: cinder/message/defined_messages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid volume: Multiattach cannot be used with encrypted volumes.'
      - '2026-11-21T12:03:04.123456789Z Invalid volume: Unmanaging encrypted volumes is not supported.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Retype volume request issued successfully.

  - id: cinder.no-key-manager
    severity: warning
    layer: service
    title: Cinder gets no key for an encrypted volume
    pattern: /\bKey manager error|config option key_manager\.fixed_key is not defined/
    hints: [Key manager error, key_manager.fixed_key is not defined]
    says: the key manager gives no key
    symptom: Volumes of an encrypted type are refused with 400.
    meaning: The user lacks the role that Barbican asks for (`creator` under its old rules); Barbican is down or not in the catalog; or `[key_manager] backend` is not `barbican`.
    now:
      - 'As that user: `openstack secret order create --algorithm aes --bit-length 256 key`; the traceback in cinder-api.log has the answer of Barbican'
      - '`openstack role add --user USER --project PROJECT creator`'
      - '`backend = barbican` in `[key_manager]` of cinder.conf and nova.conf'
    prevent: Try an encrypted volume as an ordinary user after each change of Barbican.
    source: 'cinder: cinder/volume/volume_utils.py, cinder/keymgr/conf_key_mgr.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR cinder.volume.volume_utils [req-1 - - - - -] Key manager error
      - 2026-11-21T12:03:04.123456789Z Key manager error (HTTP 400)
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO cinder.keymgr.migration [req-1 - - - - -] Not migrating encryption keys because the ConfKeyManager's fixed_key is not in use.

  - id: cinder.retype-refused
    severity: info
    layer: service
    title: The volume cannot change its type or host as it is
    pattern: /retypes affecting multiattach are only allowed on available|Volume must not have snapshots|Destination host must be different than|Current backend not valid for volume [^\n]{0,200} migration not allowed/
    hints:
      - retypes affecting multiattach are only allowed on available
      - Volume must not have snapshots
      - Destination host must be different than
      - 'Current backend not valid for volume '
    says: the volume cannot change its type or host as it is
    symptom: The volume stays where it is.
    meaning: Snapshots cannot move with it, multiattach changes only while it is detached, and a move to another back end must be allowed and name one.
    now:
      - 'With snapshots: clone the volume and move the clone, or delete them for good if nobody needs them. For multiattach: detach it first'
      - '"migration not allowed": add `--retype-policy on-demand`, which copies the data'
      - '`cinder get-pools` lists the targets of a migration as HOST@BACKEND#POOL'
    prevent: Choose the type when the volume is made.
    source: 'cinder: cinder/volume/api.py; cinder: cinder/volume/manager.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid input received: Invalid volume_type passed, retypes affecting multiattach are only allowed on available volumes, the specified volume however currently has a status of: in-use.'
      - '2026-11-21T12:03:04.123456789Z Invalid volume: Volume must not have snapshots.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Retype volume completed successfully.

  - id: cinder.retype-needs-move
    severity: warning
    layer: service
    title: A new type needs the volume to be moved
    pattern: /Retype requires migration but is not allowed/
    hints: [Retype requires migration]
    says: changing the type of a volume needs a migration
    symptom: The command succeeds and the volume keeps its type.
    meaning: The new type is on another back end or differs in encryption, and the policy for migration is "never" unless it is given.
    now:
      - '`openstack volume set --type TYPE --retype-policy on-demand VOLUME`; it copies all data, and the volume must have no snapshots'
    prevent: Tell users which types share a back end.
    source: 'cinder: cinder/volume/manager.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR oslo_messaging.rpc.server [req-1 - - - - -] cinder.exception.VolumeMigrationFailed: Volume migration failed: Retype requires migration but is not allowed.'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO cinder.volume.manager [req-1 - - - - -] Retype volume completed successfully.

  - id: cinder.destination-unknown
    severity: info
    layer: service
    title: Cinder does not take the place for a volume
    pattern: /No available service named '(?<host>[^']{1,200})'|Volume must be in the same availability zone as the (?:snapshot|source volume)/
    hints: [No available service named, same availability zone as the s]
    says: the place of a volume is refused ({host})
    symptom: The migration, clone or volume is refused.
    meaning: A destination is written HOST@BACKEND#POOL, and its service must be up. A volume from a snapshot or clone stays in the zone of its source.
    now:
      - '`cinder get-pools` has the names; leave out `--availability-zone`, or set `cloned_volume_same_az = false`'
    prevent: Copy the name of the pool.
    source: 'Cinder: cinder/volume/api.py, flows/api/create_volume.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Invalid host: No available service named 'ctl1@fast' (HTTP 400)"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Migrate volume request issued successfully.

  - id: cinder.migration-timeout
    severity: warning
    layer: service
    title: The target of a migration did not make the new volume
    pattern: /(?:timeout creating|failed to create) new_volume on destination/
    hints: [' new_volume on destination']
    says: the target of a migration did not make the new volume
    symptom: The volume stays where it is.
    meaning: cinder-volume of the target is down, has no room, or took longer than `migration_create_volume_timeout_secs`.
    now:
      - '`openstack volume service list`; the log of the target; try a new volume of that type'
    prevent: Try the target first.
    source: 'cinder: cinder/volume/manager.py'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Volume migration failed: timeout creating new_volume on destination'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Migrate volume completed successfully.

  - id: cinder.in-maintenance
    severity: warning
    layer: service
    title: The volume is locked for a migration
    pattern: /The volume cannot be (?:attached|detached) in maintenance mode|cannot be updated during maintenance|when the volume is in maintenance mode/
    hints: [in maintenance mode, cannot be updated during maintenance]
    says: the volume is locked for a migration
    symptom: Nothing can be done with the volume.
    meaning: A migration with `--lock-volume` runs, or broke off.
    now:
      - '`openstack volume show VOLUME` as admin: `migration_status`; the log of cinder-volume'
      - destructive: <<risk.split-brain>>
        do: 'Only when no copy runs any more: `cinder reset-state --state available --reset-migration-status VOLUME`'
    prevent: Do not restart cinder-volume during migrations.
    source: 'cinder: cinder/volume/api.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid volume: The volume cannot be attached in maintenance mode.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Migrate volume completed successfully.
