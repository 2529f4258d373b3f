# Image import, locations and the image cache of Glance.

signatures:
  - id: glance.import-method-off
    severity: warning
    layer: service
    title: Glance does not offer this way of importing
    pattern: /Unknown import method name|'glance-direct' method is not available at this site/
    hints: [Unknown import method name, "'glance-direct' method is not available at this site"]
    says: Glance does not offer this way of importing
    symptom: The image stays "queued".
    meaning: The method is misspelt, or is not in `enabled_import_methods`.
    now:
      - '`glance import-info`; in `[DEFAULT]`: `enabled_import_methods = [glance-direct,web-download,copy-image]`; or upload with `--file` alone'
    prevent: The same list on all controllers.
    source: 'glance: glance/api/v2/images.py; glance: glance/api/v2/image_data.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z HTTPBadRequest: Unknown import method name 'copy-image'."
      - 2026-11-21T12:03:04.123456789Z 'glance-direct' method is not available at this site.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image import of 3f finished.

  - id: glance.import-out-of-turn
    severity: info
    layer: service
    title: A step before the import of an image is missing
    pattern: /Image needs to be staged before|_format' needs to be set before import|Image needs to be in 'queued' state to use|Image with status active cannot be target for import|Only images with status active can be targeted for copying|Cannot upload to an unqueued image/
    hints:
      - Image needs to be staged before
      - _format' needs to be set before import
      - Image needs to be in 'queued' state to use
      - Image with status active cannot be target for import
      - Only images with status active can be targeted for copying
      - Cannot upload to an unqueued image
    says: a step before the import of an image is missing
    symptom: The import or upload is refused.
    meaning: 'An image is made with both formats, then staged, then imported. It takes data once: an active one can only be copied to other stores.'
    now:
      - '`openstack image show IMAGE`; `glance image-create-via-import` does all steps. For new data make a new image'
    prevent: A new image for each version.
    source: 'glance: glance/api/v2/images.py; glance essex: glance/api/v1/images.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z 409 Conflict: Image needs to be staged before 'glance-direct' method can be used"
      - "2026-11-21T12:03:04.123456789Z 409 Conflict: 'disk_format' needs to be set before import"
      - '2026-11-21T12:03:04.123456789Z 409 Conflict: Cannot upload to an unqueued image'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image 3f is staged.

  - id: glance.import-locked
    severity: warning
    layer: service
    title: An earlier import still holds the image
    pattern: /is not permitted as prior operation is still in progress/
    hints: [is not permitted as prior operation is still in progress]
    says: an earlier import still holds the image
    symptom: A second import or copy is refused.
    meaning: It runs, or its worker was restarted; the lock of a dead task ends after an hour.
    now:
      - '`openstack image show IMAGE`: `os_glance_import_task`; `glance image-tasks IMAGE`; wait and try again'
    prevent: One copy of an image at a time.
    source: 'glance: glance/api/v2/images.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z 409 Conflict: New operation on image '3f' is not permitted as prior operation is still in progress"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image import of 3f started.

  - id: glance.staging-unset
    severity: warning
    layer: service
    title: Glance has no directory for imports
    pattern: /'node_staging_uri' is not set correctly|not configured properly\. Missing (?:work dir|node_staging_uri)|Value of node_staging_uri must be in format/
    hints:
      - "'node_staging_uri' is not set correctly"
      - 'not configured properly. Missing '
      - Value of node_staging_uri must be in format
    says: Glance has no directory for imports
    symptom: Imports fail; plain uploads work.
    meaning: The place for data on its way is not set, or is no `file://` address.
    now:
      - 'With `enabled_backends`: `filesystem_store_datadir` in `[os_glance_staging_store]` and `[os_glance_tasks_store]`'
      - 'Without: `node_staging_uri = file:///var/lib/glance/staging`, and `work_dir` in `[task]`. The user glance must be able to write there'
    prevent: Room there for the largest image.
    source: 'glance: glance/api/v2/image_data.py; glance: glance/async_/flows/base_import.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z 'node_staging_uri' is not set correctly. Could not load staging store.
      - '2026-11-21T12:03:04.123456789Z 3f of import not configured properly. Missing work dir: None'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z node_staging_uri = file:///var/lib/glance/staging

  - id: glance.staged-elsewhere
    severity: warning
    layer: service
    title: The controller that has the staged image is not reached
    pattern: /Stage host is unavailable/
    hints: [Stage host is unavailable]
    says: the controller that has the staged image is not reached
    symptom: The import fails, and the image stays "uploading".
    meaning: Staged data lies on one controller, and the others pass the request to its `worker_self_reference_url`.
    now:
      - '`os_glance_stage_host` of the image must be the own address of that controller, reachable from the others'
    prevent: Its own address on each controller, not the virtual one.
    source: 'glance: glance/api/v2/images.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z 504 Gateway Timeout: Stage host is unavailable'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Proxying import request to host http://ctl2:9292

  - id: glance.address-filtered
    severity: warning
    layer: service
    title: Glance does not fetch an image from this address
    pattern: /URI for web-download does not pass filtering/
    hints: [does not pass filtering]
    says: the address of an import is refused
    symptom: The import is refused with 400; the image stays "queued".
    meaning: Only http and https on ports 80 and 443 are allowed unless `[import_filtering_opts]` says otherwise.
    now:
      - Add the port to `allowed_ports`, as `[80, 443, 8080]`, in glance-image-import.conf; see `allowed_hosts` and `allowed_schemes` there; restart glance-api
      - Or fetch the file and upload it with `--file`
    prevent: Allow only hosts that users may make Glance ask.
    source: 'Glance: glance/api/v2/images.py, glance/async_/flows/_internal_plugins/__init__.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z 400 Bad Request: URI for web-download does not pass filtering: http://10.2.0.5:8080/a.img (HTTP 400)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Importing image 3f by web-download

  - id: glance.remote-source
    severity: warning
    layer: service
    title: Glance cannot fetch an image from its address
    pattern: /Remote server where the image is present is unavailable|HTTP datastore could not find image at URI|The HTTP URL exceeded \d+ maximum redirects/
    hints:
      - Remote server where the image is present is unavailable
      - HTTP datastore could not find image at URI
      - 'The HTTP URL exceeded '
    says: Glance cannot fetch an image from its address
    symptom: The image is not made, or instances cannot start from it.
    meaning: The address is gone or wrong, or the controller reaches the web only through a proxy. An image with a location is fetched at every use.
    now:
      - '`curl -IL URL` on the controller; download the file and upload it with `--file`'
    prevent: Keep the data in a store of your own.
    source: 'glance_store: glance_store/exceptions.py; glance_store: glance_store/_drivers/http.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z glance_store.exceptions.RemoteServiceUnavailable: Remote server where the image is present is unavailable.'
      - 2026-11-21T12:03:04.123456789Z HTTP datastore could not find image at URI.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z HTTP URL http://mirror/a.img returned a 200 status code.

  - id: glance.location-invalid
    severity: warning
    layer: service
    title: Glance does not take this address as the place of an image
    pattern: /400 Bad Request:? {0,9}Invalid location|External sources are not supported|External sourcing not supported for store|http store must be enabled to use location API/
    hints:
      - Invalid location
      - External sources are not supported
      - External sourcing not supported
      - http store must be enabled
    says: Glance does not take this address as the place of an image
    symptom: The image stays "queued".
    meaning: The store for this kind of address is not enabled, or Glance cannot read what is there. `file://` is never allowed.
    now:
      - 'A local file: `openstack image create --file FILE`. From the web: the import method web-download'
      - 'Snapshots of Nova in Ceph: Glance needs the rbd store, in the same cluster'
      - 'An http address: `http` must be in `stores` or `enabled_backends`, and `curl -IL URL` must work on the controller'
    prevent: Upload the data rather than point at it.
    source: 'glance: glance/location.py; glance mitaka: glance/api/v1/images.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z 400 Bad Request: Invalid location'
      - "2026-11-21T12:03:04.123456789Z 400 Bad Request: External sources are not supported: 'file:///tmp/a.img'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Location added to image 3f.

  - id: glance.locations-hidden
    severity: warning
    layer: storage
    title: Glance does not let Nova or Cinder name where an image lies
    pattern: /not allowed to (?:add|update|remove) locations if locations are invisible/
    hints: [locations are invisible]
    says: a location of an image is refused
    symptom: Snapshots in Ceph are copied slowly, or fail.
    meaning: '`show_multiple_locations` is off in the glance-api that the services use.'
    now:
      - '`show_multiple_locations = true` and `show_image_direct_url = true`, only for a glance-api that users do not reach'
    prevent: A separate glance-api behind the internal endpoint.
    source: 'glance: api/v2/images.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] 403 Forbidden: It's not allowed to add locations if locations are invisible."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Added location to image 3f

  - id: glance.cache-without-directory
    severity: critical
    layer: service
    title: The image cache of Glance has no directory
    pattern: /Failed to read image_cache_dir from config/
    hints: [Failed to read image_cache_dir]
    says: image_cache_dir is not set
    symptom: glance-api, or the command for the cache, does not start.
    meaning: '`flavor` in [paste_deploy] switches the cache on, and the option has no default. The commands for the cache read glance-cache.conf.'
    now:
      - '`image_cache_dir = /var/lib/glance/image-cache` in [DEFAULT], or `flavor = keystone`'
    prevent: Set both together.
    source: 'glance: image_cache/drivers/base.py; seen with Glance 30.0.0'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Driver glance.image_cache.drivers.sqlite could not be configured correctly. Reason: Failed to read image_cache_dir from config'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] image_cache_dir = /var/lib/glance/image-cache

  - id: glance.cache-unusable
    severity: warning
    layer: service
    title: Glance cannot set up its cache of images
    pattern: /Failed to initialize the image cache database|does not support xattr|worker_self_reference_url'? needs to be set/
    hints: [Failed to initialize the image cache, does not support xattr, needs to be set if]
    says: Glance cannot set up its cache of images
    symptom: glance-api does not start, or downloads fail.
    meaning: '`image_cache_dir` is missing or not writable for glance. The driver xattr needs extended attributes; centralized_db needs `worker_self_reference_url`.'
    now:
      - '`ls -ld` the directory; set `worker_self_reference_url = http://THIS_HOST:9292`'
      - 'Without a cache: `flavor = keystone`'
    prevent: No cache where images lie in Ceph.
    source: 'glance: glance/image_cache/drivers/sqlite.py; glance: glance/image_cache/drivers/xattr.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR glance.image_cache.drivers.sqlite [-] Failed to initialize the image cache database. Got error: unable to open database file'
      - "2026-11-21T12:03:04.123456789Z RuntimeError: 'worker_self_reference_url' needs to be set if `centralized_db` is defined as cache driver for image_cache_driver config option."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image cache loaded driver 'sqlite'.
