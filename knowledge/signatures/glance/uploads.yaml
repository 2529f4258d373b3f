# Uploads to Glance that break off or are refused.

signatures:
  - id: glance.upload-broke-off
    vague: true
    severity: warning
    layer: storage
    title: The upload of an image breaks off
    pattern: /Error (?:communicating with|finding address for) \S{1,200}\/v[12]\/images\S{0,80}[^\n]{0,200}(?:Broken pipe|Connection reset|EPIPE)|Failed to upload image data (?:for image \S{1,40} )?due to (?:internal|HTTP) error/
    hints:
      - Failed to upload image data for
      - Error communicating with
      - Error finding address for
      - Failed to upload image data
    says: an upload to Glance broke off
    symptom: The image stays queued or saving.
    meaning: 'Glance gave up and closed the connection: its store is full, not writable or not reached (Ceph pool, keyring, Swift), or it refused the token. Else a proxy cut a long upload.'
    now:
      - 'The log of glance-api at that second has the reason. File store: `df /var/lib/glance/images`; the directory must belong to glance. Ceph: `rbd --id glance ls POOL` as the user glance'
      - '`timeout client` and `timeout server` of HAProxy for Glance'
    prevent: Upload a small image after each change of the store.
    source: 'python-glanceclient: common/http.py; glance: api/v2/image_data.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR glance.api.v2.image_data [-] Failed to upload image data for image 7c1e0a52-93b4-4d6e-8f10-2a5b6c7d8e9f due to internal error: gone'
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Error communicating with http://vip:9292/v2/images/3f/file: [Errno 32] Broken pipe'
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Failed to upload image data due to internal error
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Error communicating with http://vip:9292 [Errno 111] ECONNREFUSED

  - id: glance.client-left
    severity: warning
    layer: service
    title: The client went away during an upload
    pattern: /Client disconnected before sending all data/
    hints: [Client disconnected before sending all data]
    says: the client went away during an upload
    symptom: The image stays "queued" or is "killed".
    meaning: A proxy cut the connection at its time limit or size limit, or the client was stopped.
    now:
      - 'HAProxy: raise `timeout client` and `timeout server` for Glance. nginx: `client_max_body_size`. Apache: `LimitRequestBody`, 1 GiB by default since 2.4.54'
      - Try the upload at glance-api directly
    prevent: Long time limits for the port of Glance.
    source: 'glance havana: glance/api/v1/upload_utils.py'
    matches:
      - 2016-11-21 12:03:04.123 7 WARNING glance.api.v1.upload_utils [-] Client disconnected before sending all data to backend
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image 3f uploaded.

  - id: glance.upload-not-chunked
    severity: warning
    layer: service
    title: The web server in front of Glance breaks an upload
    pattern: /unable to receive chunked part|A request of the requested method PUT requires a valid Content-length/
    hints: [unable to receive chunked part, method PUT requires a valid Content-length]
    says: an upload in chunks does not reach Glance
    symptom: Images stay "queued" or "saving"; the client gets 411, 500 or 502.
    meaning: Clients send images in chunks. mod_wsgi refuses that by default, mod_proxy_uwsgi does not pass them on, and uWSGI gives up after its `socket-timeout` or at a chunk above `chunked-input-limit` (1 MB).
    now:
      - 'mod_wsgi: `WSGIChunkedRequest On`'
      - 'uWSGI: `http-socket`, `http-auto-chunked = true`, `http-chunked-input = true`, a longer `socket-timeout` and a larger `chunked-input-limit`; in Apache `ProxyPass` to http:// with `SetEnv proxy-sendchunked 1`'
    prevent: Try an image of several gigabytes after each change of the web server.
    source: 'Glance: doc/source/admin/apache-httpd.rst, httpd/glance-api-uwsgi.ini'
    matches:
      - '2026-11-21T12:03:04.123456789Z OSError: unable to receive chunked part'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Wrote 65536 bytes in 1 chunk

  - id: glance.upload-refused
    severity: warning
    layer: proxy
    title: Something before Glance refuses large uploads
    pattern: /413 Request Entity Too Large|Request Entity Too Large \(HTTP 413\)|client intended to send too large body/
    hints: [Request Entity Too Large, too large body]
    says: an upload is larger than a web server allows
    symptom: Images cannot be uploaded.
    meaning: nginx allows 1 MB, Apache what LimitRequestBody says (1 GB since 2.4.54); Horizon has a limit of its own.
    now:
      - 'nginx: `client_max_body_size 0;`; Apache: `LimitRequestBody 0` in the site'
      - '`openstack image create --file` in place of the dashboard'
      - 'Glance itself answers 413 for `image_size_cap`, `user_storage_quota` or a full store: its log says which'
    prevent: The same on all load balancers.
    source: 'nginx manual: client_max_body_size; Apache manual: LimitRequestBody'
    matches:
      - 2026-11-21T12:03:04.123456789Z 413 Request Entity Too Large
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 201 Created

  - id: glance.token-ran-out
    severity: warning
    layer: service
    title: The token was refused during an upload
    pattern: /the token may have expired during file upload/
    hints: [expired during file upload]
    says: the token is refused during an upload, and may have run out
    symptom: Large images and snapshots fail at their end; small ones work.
    meaning: Likely the upload took longer than `[token] expiration` of Keystone, an hour by default.
    now:
      - Raise `expiration` in `[token]` of keystone.conf; for snapshots give Nova a `[service_user]`
    prevent: Use service tokens.
    source: 'Glance: glance/api/v2/image_data.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Authentication error - the token may have expired during file upload. Deleting image data for 3f.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Image 3f uploaded

  - id: glance.setting-stops-uploads
    severity: critical
    layer: service
    title: A setting of Glance lets every upload fail
    pattern: '/Invalid value for option (?<option>user_storage_quota): |Unknown hashing algorithm identifier: /'
    hints: [Invalid value for option user_storage_quota, Unknown hashing algorithm identifier]
    says: Glance cannot use its quota or hash algorithm ({option})
    symptom: Glance starts, and each upload ends with 500.
    meaning: '`user_storage_quota` takes bytes or B, KB, MB, GB, TB: 10GB, not 10G. `hashing_algorithm` takes a name of Python: sha512, not sha-512.'
    now:
      - Correct the option in [DEFAULT] of glance-api.conf and restart glance-api
    prevent: Upload a small image after each change.
    source: 'glance: api/common.py; glance_store: backend.py; seen with Glance 30.0.0'
    audit: [OT36]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid value for option user_storage_quota: 10G'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to upload image data due to internal error: glance_store.exceptions.UnknownHashingAlgo: Unknown hashing algorithm identifier: sha-256'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] user_storage_quota = 10GB

  - id: glance.over-limit
    severity: warning
    layer: service
    title: An image is larger than Glance allows
    pattern: /Image exceeds the storage quota|The incoming image is too large/
    hints: [Image exceeds the storage quota, The incoming image is too large]
    instead: [glance.upload-refused]
    says: an image is over a limit of Glance
    symptom: Uploads and snapshots of instances fail with 413.
    meaning: 'Quota: the images of the project together pass `user_storage_quota`. Too large: this one passes `image_size_cap`.'
    now:
      - '`grep -E "^(user_storage_quota|image_size_cap)" /etc/glance/glance-api.conf`; `openstack image list --long --private`'
      - Delete old snapshots, or raise the limit and restart glance-api
    prevent: Limits that the largest root disk fits in.
    source: 'glance: glance/api/v2/image_data.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR glance.api.v2.image_data [req-1 - - - - -] Image exceeds the storage quota: The size of the data 21474836480 will exceed the limit. 1073741824 bytes remaining.'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG glance.common.config [req-1 - - - - -] image_size_cap = 1099511627776

  - id: glance.project-over-limit
    severity: warning
    layer: service
    title: A project has reached a limit of Glance that Keystone keeps
    pattern: /Resource (?<limit>image_(?:size_total|stage_total|count_total|count_uploading)) is over limit of/
    hints: [Resource image_]
    says: 'a project has reached a limit of Glance that Keystone keeps: {limit}'
    symptom: Uploads are refused with 413.
    meaning: With `use_keystone_limits` a limit that was never registered counts as 0. Sizes are in MiB.
    now:
      - '`openstack registered limit list`; `openstack registered limit create --service glance --region REGION --default-limit N NAME`, for all four'
    prevent: Register the limits before switching them on.
    source: 'glance: glance/quota/keystone.py'
    instead: [glance.upload-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z 413 Request Entity Too Large: Project 4a is over a limit for [Resource image_size_total is over limit of 1000 due to current usage 1200 and delta 0]'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z use_keystone_limits = True

  - id: glance.format-differs
    severity: warning
    layer: service
    title: An image is not what its disk format says
    pattern: /Image disk_format (?<said>\w+) does not match stream data|Image failed safety checks|Image format inspection failed|QCOW images with backing files are not allowed/
    hints:
      - backing files are not allowed
      - does not match stream data
      - Image failed safety checks
      - Image format inspection failed
    says: Glance refuses the content of an image ({said})
    symptom: The upload fails with 415.
    meaning: Glance looks into what is uploaded. `--disk-format` is not the format of the file, the file is still compressed, or it refers to another file (a backing file, extents of a VMDK).
    now:
      - '`file FILE`; `qemu-img info FILE`'
      - '`qemu-img convert -O qcow2 FILE new.qcow2` makes one whole file; upload it with `--disk-format qcow2`'
    prevent: 'Leave `require_image_format_match` on: such images can read files of the host.'
    source: 'glance: glance/location.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] RuntimeError: QCOW images with backing files are not allowed'
      - 2026-11-21 12:03:04.123 7 ERROR glance.api.v2.image_data [req-1 - - - - -] Image disk_format qcow2 does not match stream data raw
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING glance.location [req-1 - - - - -] Image claims 'raw' disk_format but is actually 'qcow2'

  - id: glance.upload-of-other-format
    severity: warning
    layer: service
    title: Glance does not take the content of an upload
    pattern: '/415: Client Error for url: \S{1,200}\/v2\/images\/[\w-]{1,40}\/file/'
    hints: ['415: Client Error for url']
    says: Glance answers an upload with 415
    symptom: The image gets no data.
    meaning: 'Mostly `--disk-format` is not the format of the file, or the file is still compressed or is an error page; the log of glance-api says what it found. Own scripts: the type must be application/octet-stream.'
    now:
      - '`qemu-img info FILE`; unpack it, and give that format as `--disk-format`'
    prevent: Compare the checksum of a download.
    source: 'glance: api/v2/image_data.py; seen with Glance 30.0.0'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] HttpException: 415: Client Error for url: http://ctl1:9292/v2/images/beedf2da-64e8-44de-801c-bb52d2b4edbe/file, Unsupported Media Type'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] HttpException: 415: Client Error for url: http://ctl1:8774/v2.1/servers, Unsupported Media Type'

  - id: glance.format-name
    severity: info
    layer: service
    title: Glance does not know this format
    pattern: /Invalid (?:disk|container) format '\w{0,20}' for image|Invalid mix of disk and container formats/
    hints: [Invalid disk format ', Invalid container format ', Invalid mix of disk and container]
    says: Glance does not know this format
    symptom: The image is not made.
    meaning: The name is misspelt or missing. aki, ari and ami must be both the disk and the container format.
    now:
      - '`qemu-img info FILE`; mostly `--disk-format qcow2 --container-format bare`'
    prevent: Take the format from the file, not from its ending.
    source: 'glance essex: glance/registry/db/api.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z 400 Bad Request: Invalid disk format 'qcow' for image."
      - 2026-11-21T12:03:04.123456789Z Invalid mix of disk and container formats. When setting a disk or container format to one of 'aki', 'ari', or 'ami', the container and disk formats must match.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | disk_format      | qcow2 |

  - id: glance.signature-fails
    severity: warning
    layer: service
    title: The signature of an image cannot be verified
    pattern: /[Ss]ignature verification failed for image|Failed to verify signature for image/
    hints: [ignature verification failed for image, Failed to verify signature for image]
    says: the signature of an image cannot be verified
    symptom: The upload, or the volume from the image, fails.
    meaning: The certificate cannot be fetched from Barbican by this project, has expired, or the signature is of other data. An image made from a signed one may have inherited its properties.
    now:
      - '`openstack image show IMAGE`: the four `img_signature` properties; `openstack secret get` for the certificate, as that user'
    prevent: Sign the very file that is uploaded.
    source: 'glance: glance/api/v2/image_data.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Signature verification failed for image 3f: Unable to retrieve certificate with ID: 4a.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Successfully verified signature for image 3f

  - id: glance.image-without-data
    severity: warning
    layer: service
    title: An image has no data
    pattern: /^\s*\| [\da-f-]{36} \|(?:[^|]{1,200}\|){1,4} (?<state>queued|killed|saving) +\|\s*$/
    hints: ['| queued ', '| killed ', '| saving ']
    says: an image is {state}
    symptom: No instance starts from it.
    meaning: 'The record was made and the upload failed or never began: `--file` was left out, the store is full or not writable, the pool or keyring of Ceph is wrong, or a proxy cut the upload. "saving" is ordinary while it lasts.'
    now:
      - Give `hastack doctor` the log of glance-api; `df /var/lib/glance/images`, or `rbd --id glance ls POOL`
      - Delete the image and upload it again
    prevent: Upload a small image after each change of glance-api.conf.
    source: 'Glance: the states of an image; the table of `openstack image list`'
    programs: /(?!)/
    matches:
      - 2026-11-21T12:03:04.123456789Z | 1c2d3e4f-1111-2222-3333-444455556666 | cirros | qcow2 | bare |  | queued |
      - 2026-11-21T12:03:04.123456789Z | 4f1c0a2e-1111-2222-3333-444455556666 | cirros | queued |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 4f1c0a2e-1111-2222-3333-444455556666 | cirros | active |
