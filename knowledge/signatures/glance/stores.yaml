# The stores of Glance: files, Swift, S3 and Cinder.

signatures:
  - id: glance.no-store
    severity: warning
    layer: service
    title: Glance is told of no store
    pattern: /Specify at least 'filesystem_store_datadir'|Could not find (?<option>\w+_store_\w+) in configuration options/
    hints: ['Specify at least ', in configuration options]
    programs: /glance/
    says: Glance finds no store for images in its file
    symptom: Images are neither stored nor cleaned up.
    meaning: 'The file that this program reads lacks the section: each program of Glance has one of its own (glance-api.conf, glance-scrubber.conf, glance-cache.conf).'
    now:
      - Copy [glance_store] from glance-api.conf into the file of this program; files need `filesystem_store_datadir` there
      - 'Stores that nobody uses need no options: name only yours in `stores` or `enabled_backends`'
    prevent: One template for the files of Glance.
    source: 'glance_store: _drivers/filesystem.py, _drivers/swift/store.py; https://github.com/crowbar/barclamp-glance/pull/279'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR glance.store.filesystem [-] Specify at least 'filesystem_store_datadir' or 'filesystem_store_datadirs' option
      - 2026-11-21 12:03:04.123 7 ERROR glance.store.swift [-] Could not find swift_store_auth_address in configuration options.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR glance.scrubber [-] Store for scheme rbd not found
      - 2026-11-21 12:03:04.123 7 ERROR glance.store.swift [-] Could not find the object in Swift.

  - id: glance.no-default-backend
    severity: critical
    layer: service
    title: Glance has stores and no default among them
    pattern: /'default_backend' config option is not set/
    hints: ["'default_backend' config option"]
    says: default_backend is not set
    symptom: glance-api does not start.
    meaning: '`enabled_backends` is set in `[DEFAULT]`, and `[glance_store]` has no `default_backend`; the older `default_store` does not count then.'
    now:
      - 'glance-api.conf: for `enabled_backends = fs:file` write `default_backend = fs` in `[glance_store]`, and the options of the store in `[fs]`'
    prevent: Do not mix the two ways to name stores.
    source: 'glance_store: glance_store/multi_backend.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR: 'default_backend' config option is not set."
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG glance.common.config [req-1 - - - - -] glance_store.default_backend   = fs

  - id: glance.store-unknown
    severity: critical
    layer: service
    title: Glance is asked for a store that it does not have
    pattern: /Store for (?:scheme|identifier) (?<name>\S+) not found|Unknown scheme '(?<scheme>[^']+)' found in URI/
    hints: ['Store for ', 'Unknown scheme ']
    says: Glance has no store {name}{scheme}
    symptom: Images in that store cannot be read or written. If it is the default store, glance-api does not start.
    meaning: Images lie where an earlier configuration put them, or default_backend names nothing in enabled_backends. `enabled_backends` takes NAME:KIND, and `default_backend` the NAME.
    now:
      - '`enabled_backends = NAME:rbd` in [DEFAULT], a section [NAME], `default_backend = NAME` in [glance_store]; up to Stein: `stores` and `default_store`'
      - 'Old images: keep their store in the list'
      - 'Only the scrubber or the cache says it: copy [glance_store] from glance-api.conf into its own file'
    prevent: Never take a store out while images use it.
    source: 'glance manual: Multi store support; glance_store/exceptions.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR glance_store [req-0f0f1e1e admin] Store for scheme file not found
      - '2026-11-21T12:03:04.123456789Z ERROR: Store for identifier file not found'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG glance_store [req-0f0f1e1e admin] Registering options for group glance_store

  - id: glance.reserved-store-name
    severity: warning
    layer: service
    title: A store of Glance has a reserved name
    pattern: /'os_glance_' prefix should not be used in enabled_backends/
    hints: ["'os_glance_' prefix should not be used in enabled_backends"]
    says: a store of Glance has a reserved name
    symptom: glance-api does not start.
    meaning: The stores for staging and tasks have sections, and are not listed.
    now:
      - Remove them from `enabled_backends`; keep their sections
    prevent: List only stores for images.
    source: 'glance: glance/common/wsgi_app.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z RuntimeError: 'os_glance_' prefix should not be used in enabled_backends config option. It is reserved for internal use only."
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z enabled_backends = {'fast': 'rbd'}"

  - id: glance.store-disabled
    severity: warning
    layer: service
    title: A store of Glance takes no images
    pattern: '/Store (?<store>\w+) could not be configured correctly\. Reason: (?!Specify at least|Could not find)(?<why>[^\n]{1,100})|Adding images to (?:this )?store is disabled/'
    hints: [could not be configured correctly, store is disabled]
    says: 'a store of Glance ({store}) is switched off: {why}'
    symptom: Uploads fail with 410; images stay "queued".
    meaning: 'The store could not be set up at the start: its directory cannot be made or written, ceph.conf or the keyring cannot be read, or an option is missing. Harmless for a store that is not used.'
    now:
      - '`grep "could not be configured" /var/log/glance/*.log` has the reason'
      - 'Files: `ls -ld /var/lib/glance/images`. Ceph: `sudo -u glance rbd --id glance ls images`'
      - 'Restart glance-api: it does not try again'
      - Files need `filesystem_store_datadir`; Ceph needs python3-rbd, `rbd_store_user` and `rbd_store_pool`. They belong in `[glance_store]`, or with `enabled_backends` in the section of that store
    prevent: Enable only stores that are used; mount their file systems before Glance starts.
    source: 'glance_store: glance_store/exceptions.py, driver.py; glance: glance/api/v2/image_data.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR glance.api.v2.image_data [req-1 - - - - -] Error in store configuration. Adding images to store is disabled.
      - '2026-11-21 12:03:04.123 7 WARNING glance_store.driver [req-1 - - - - -] Failed to configure store correctly: Store filesystem could not be configured correctly. Reason: Permission to write in /var/lib/glance/images/ denied Disabling add method.'
    nearMisses:
      - "2026-11-21 12:03:04.123 7 WARNING glance_store.driver [req-1 - - - - -] Failed to configure store correctly: Store filesystem could not be configured correctly. Reason: Specify at least 'filesystem_store_datadir' or 'filesystem_store_datadirs' option Disabling add method."

  - id: glance.no-datadir
    severity: warning
    layer: service
    title: The file store of Glance has no directory
    pattern: /Could not find filesystem_store_datadir in configuration/
    hints: [Could not find filesystem_store_datadir]
    says: the file store of Glance has no directory
    symptom: This program cannot write or delete images in files.
    meaning: '`filesystem_store_datadir` is not set in the file that this program reads. The scrubber and the cache have files of their own. Harmless when images are kept elsewhere.'
    now:
      - 'Set `filesystem_store_datadir = /var/lib/glance/images` in glance-api.conf and in glance-scrubber.conf: in `[glance_store]`, before Juno in `[DEFAULT]`, with `enabled_backends` in the section of the store'
      - Restart the program
    prevent: The same options of stores in all files of Glance.
    source: ''
    instead: [glance.no-store]
    matches:
      - '2014-02-19 11:42:07.355 20418 WARNING glance.store.base [-] Failed to configure store correctly: Store filesystem could not be configured correctly. Reason: Could not find filesystem_store_datadir in configuration options. Disabling add method.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z filesystem_store_datadir = /var/lib/glance/images

  - id: glance.store-not-writable
    severity: critical
    layer: service
    title: Glance may not write into its store
    pattern: /Permission to write image storage media denied|Insufficient permissions on image storage media|Unable to create datadir/
    hints:
      - Unable to create datadir
      - write image storage media denied
      - Insufficient permissions on image storage media
    says: Glance may not write images
    symptom: Uploads fail with 503.
    meaning: Mostly the directory belongs to root after a disk or share was mounted on it. Else the user glance has another number on the NFS server, the file system is read-only, or SELinux forbids it.
    now:
      - '`sudo -u glance test -w /var/lib/glance/images && echo yes`; `chown glance:glance /var/lib/glance/images`'
      - '`ausearch -m avc -ts recent`; `restorecon -R /var/lib/glance`'
    prevent: One number for the user glance on all hosts.
    source: 'glance_store: glance_store/exceptions.py; glance: glance/api/v2/image_data.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Unable to create datadir: /var/lib/glance/images/'
      - '2026-11-21 12:03:04.123 7 ERROR glance.api.v2.image_data [req-1 - - - - -] Insufficient permissions on image storage media: Permission to write image storage media denied.'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR glance.api.v2.image_data [req-1 - - - - -] Image storage media is full: There is not enough disk space on the image storage media.'

  - id: glance.store-full
    severity: critical
    layer: service
    title: Glance has no room for an image
    pattern: '/Image storage media is full|(?<!kind: |Kind::)StorageFull/'
    hints: [Image storage media is full, StorageFull]
    instead: [glance.upload-refused]
    says: Glance has no room for an image
    symptom: Uploads and snapshots fail.
    meaning: The store's file system or quota is full. Imports and uploads through the dashboard also need room in the staging directory and in /tmp.
    now:
      - '`df -h /var/lib/glance`; `openstack image list --long --sort-column Size`'
      - 'Uploads and imports: `df -h /tmp` and the directory of `node_staging_uri`; with Ceph `ceph df`'
    prevent: Alert at 80 %.
    source: 'glance: glance/api/v2/image_data.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR glance.api.v2.image_data [None req-0f0f1e1e admin] Image storage media is full: There is not enough disk space'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO glance [None req-0f0f1e1e admin] image stored

  - id: glance.image-missing
    severity: critical
    layer: service
    title: Glance does not find the data of an image
    pattern: /Image (?:file )?\/\S{1,300} (?:could )?not (?:be )?found|Image [\da-f-]{8,36} (?:could )?not (?:be )?found in store|glance_store\.exceptions\.NotFound|Glance tried all active locations|RBD image [\da-f-]{36} does not exist/
    hints:
      - 'RBD image '
      - tried all active locations
      - not found
      - not be found
      - glance_store.exceptions.NotFound
    programs: /glance/
    says: Glance does not find the data of an image
    symptom: Booting from it fails. If only one host has the data, that depends on which Glance is asked.
    meaning: 'File store on local disks: the upload went to one host. Or the directory or pool of the store was changed or is not mounted, or the data was removed by hand. While an image is being deleted the line is harmless.'
    now:
      - '`ls -l /var/lib/glance/images/ID` on every control host; with Ceph `rbd --id glance info POOL/ID`'
      - 'One host has the file: copy it to the same place on the others, with the owner glance'
    prevent: Ceph, Swift or one mounted directory for all.
    source: 'glance_store: _drivers/filesystem.py'
    audit: [OS03]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR glance.common.wsgi [-] Caught error: RBD image 7c1f2a00-1111-2222-3333-444455556666 does not exist'
      - 2026-11-21 12:03:04.123 4711 ERROR glance.location [-] Glance tried all active locations to get data for image 3f but all have failed.
      - '2026-11-21 12:03:04.123 4711 ERROR glance.api.v2.image_data [None req-0f0f1e1e admin] glance_store.exceptions.NotFound: Image /var/lib/glance/images/3fa85f64 not found'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO glance.registry.api.v1.images [-] Image 7c1f2a00-1111-2222-3333-444455556666 not found
      - '2026-11-21T12:03:04.123456789Z Error: Image quay.io/ceph/ceph:v17 not found'
      - 2026-11-21 12:03:04.123 4711 INFO glance [None req-0f0f1e1e admin] image found

  - id: glance.image-in-use
    severity: warning
    layer: service
    title: An image has clones in its store
    pattern: /cannot be deleted because it (?:is in use through the backend store|has snapshot\(s\))|Remove image \S{1,64} failed\. It is in use/
    hints: [' failed. It is in use', 'cannot be deleted because it ']
    says: an image is still used in its store
    symptom: Deleting the image fails with 409.
    meaning: In Ceph, volumes and disks of instances are clones of the image and need it as long as they exist.
    now:
      - destructive: <<risk.deletion>>
        do: '`rbd children images/ID@snap`; delete those volumes and instances through OpenStack if nobody needs them, or `rbd flatten POOL/CHILD`, which takes the full size'
      - 'To stop new use only: `openstack image set --deactivate ID`'
    prevent: Hide old images and delete them when their last instance is gone.
    source: 'glance_store: glance_store/exceptions.py, _drivers/rbd.py'
    matches:
      - 2026-11-21 12:03:04.123 2201 WARNING glance_store._drivers.rbd [-] Remove image 8734 failed. It is in use.
      - '2026-11-21 12:03:04.123 7 WARNING glance.api.v2.images [req-1 - - - - -] Image 5d1c3a52 could not be deleted because it is in use: The image cannot be deleted because it is in use through the backend store outside of Glance.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image 5d1c3a52 is protected and cannot be deleted.

  - id: glance.last-store
    severity: info
    layer: service
    title: This store has the only copy of the image
    pattern: /Cannot delete image data from the only store|Cannot remove last location in the image/
    hints: [Cannot delete image data from the only store, Cannot remove last location in the image]
    says: this store has the only copy of the image
    symptom: The copy stays.
    meaning: An active image needs its data in one place at least.
    now:
      - 'Copy it first: `glance image-import IMAGE --import-method copy-image --stores OTHER`'
    prevent: Copy, check, then delete.
    source: 'glance: glance/api/v2/images.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z 403 Forbidden: Cannot delete image data from the only store containing it. Consider deleting the image instead.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image 3f deleted from store fast.

  - id: glance.swift-refuses
    severity: warning
    layer: storage
    title: Glance cannot store images in Swift
    pattern: /Failed to add object to Swift|Cannot find swift service endpoint|container \S{1,80} does not exist in Swift/
    hints: [Failed to add object to Swift, find swift service endpoint, does not exist in Swift]
    says: Swift takes no image
    symptom: Uploads fail with 500.
    meaning: The account of the store or its address is wrong, its user lacks the role that Swift asks for, or the container is missing.
    now:
      - '`swift_store_create_container_on_put = true`; with the account of the store: `openstack container list`'
    prevent: Upload a small image after each change of the store.
    source: 'glance_store: _drivers/swift/store.py, connection_manager.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] BackendException: Cannot find swift service endpoint : no catalog'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Added object to Swift

  - id: glance.swift-options
    severity: warning
    layer: service
    title: The Swift store of Glance lacks an option, or has two that conflict
    pattern: /A value for swift_store_\w+ [^\n]{0,200}is required|multi-tenant store cannot be configured to work with swift\+config|Credentials not found for account reference/
    hints:
      - A value for swift_store_
      - multi-tenant store cannot be configured to work with swift+config
      - Credentials not found for account reference
    says: the Swift store of Glance is described by half
    symptom: Images cannot be stored or read.
    meaning: With one account, `default_swift_reference` must name a section of `swift_store_config_file` that has `auth_address`, `user` and `key`. With `swift_store_multi_tenant` that file must not be set.
    now:
      - 'Compare the names, and let the user glance read the file. Keep old sections: the places of images refer to them'
    prevent: One of the two ways.
    source: 'glance_store: glance_store/_drivers/swift/store.py'
    instead: [glance.store-disabled]
    matches:
      - 2026-11-21T12:03:04.123456789Z Swift multi-tenant store cannot be configured to work with swift+config. The options 'swift_store_multi_tenant' and 'swift_store_config_file' are mutually exclusive.
      - 2026-11-21T12:03:04.123456789Z A value for swift_store_auth_address is required.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z default_swift_reference = ref1

  - id: glance.bucket-missing
    severity: warning
    layer: service
    title: The bucket for the images does not exist
    pattern: /does not exist in S3\. Please set/
    hints: [does not exist in S3. Please set]
    says: the bucket for the images does not exist
    symptom: Uploads fail.
    meaning: Glance makes it only when told so.
    now:
      - Make the bucket of `s3_store_bucket`, or set `s3_store_create_bucket_on_put = true`
    prevent: Make the bucket with the account.
    source: 'glance_store: glance_store/_drivers/s3.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The bucket glance does not exist in S3. Please set the s3_store_create_bucket_on_put option to add bucket to S3 automatically.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z s3_store_bucket = glance

  - id: glance.cinder-store
    severity: warning
    layer: service
    title: The Cinder store of Glance cannot make its volumes
    pattern: /Invalid `cinder_volume_type|Failed to find Cinder from a service catalog|Cinder storage requires a (?:context|service catalog)/
    hints:
      - Invalid `cinder_volume_type
      - Failed to find Cinder from a service catalog
      - 'Cinder storage requires a '
    says: the Cinder store of Glance cannot make its volumes
    symptom: Uploads fail.
    meaning: The type does not exist for the account of the store, or `cinder_catalog_info` names a service that the catalogue lacks.
    now:
      - 'As that account: `openstack volume type list`, `openstack catalog list`; set `cinder_store_auth_address`, `cinder_store_user_name`, `cinder_store_password` and `cinder_store_project_name` together'
    prevent: An account and a type for images.
    source: 'glance_store: glance_store/_drivers/cinder/store.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Invalid `cinder_volume_type fast`
      - 2026-11-21T12:03:04.123456789Z Failed to find Cinder from a service catalog.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cinder_catalog_info = volumev3::publicURL
