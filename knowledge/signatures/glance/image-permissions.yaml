# What Glance allows for the attributes and sharing of images.

signatures:
  - id: glance.creation-forbidden
    severity: warning
    layer: service
    title: Glance forbids the creation of an image
    pattern: '/"POST \/v[12]\/images HTTP\/1\.[01]" (?:status: )?403\b/'
    hints: [/images HTTP/1.1" 403, /images HTTP/1.0" 403, '/images HTTP/1.1" status: 403']
    says: Glance answers 403 to the creation of an image
    symptom: The image is not made.
    meaning: Mostly a user who is no administrator asks for a public image (policy `publicize_image`). Else the policy `add_image` refuses the role, or a reserved or protected property is set.
    now:
      - Make it with `--private` or `--shared`, or as an administrator
    prevent: Let an administrator publish images.
    source: 'glance: glance/policies/image.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z 192.0.2.7 - - [21/Nov/2026 12:03:04] "POST /v2/images HTTP/1.1" 403 371 0.019
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 192.0.2.7 - - [21/Nov/2026 12:03:04] "POST /v2/images HTTP/1.1" 201 371 0.019

  - id: glance.request-refused
    severity: info
    layer: service
    title: Glance refuses a change of an image
    pattern: /Image \S{1,40} is protected and cannot be deleted|Image status transition from (?<from>\w{1,20}) to \w{1,20} is not allowed|You are not authorized to complete (?<action>\w{1,40}) action|must be set prior to saving data|(?:Container|Disk) format is not specified|Provided object does not match schema 'image'/
    hints:
      - not match schema 'image'
      - is protected and cannot be deleted
      - Image status transition from
      - not authorized to complete
      - set prior to saving data
      - format is not specified
    says: Glance refuses a request about an image ({action}{from})
    symptom: The command fails with 400, 403 or 409.
    meaning: 'The image is protected; its data can be uploaded only once, and needs both formats; only administrators make images public. If an administrator is refused: `[paste_deploy] flavor = keystone` is missing. Schema: `--disk-format` is qcow2, raw, iso or another of `disk_formats`, not the ending of the file; properties are strings.'
    now:
      - '`openstack image set --unprotected ID`; for new data make a new image with `--disk-format` and `--container-format bare`'
    prevent: Share images as `community` where `public` is not needed.
    source: 'glance: common/exception.py, domain/__init__.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z 400 Bad Request: Provided object does not match schema 'image': 'img' is not one of [None, 'raw']"
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] You are not authorized to complete publicize_image action.
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Image status transition from active to saving is not allowed
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Image 3f is active

  - id: glance.attribute-fixed
    severity: info
    layer: service
    title: This attribute of an image cannot be set
    pattern: /Attribute '(?<name>\w{1,60})' is (?:read-only|reserved)|Forbidden to modify '\w{1,40}' of \w{0,12} ?image/
    hints: ["' is read-only", "' is reserved", Forbidden to modify ']
    says: 'this attribute of an image cannot be set: {name}'
    symptom: The image is not made or changed.
    meaning: Glance fills in size, checksum, status and all that begins with os_glance. Formats are fixed once it has data. Tools that copy all properties of another image run into this.
    now:
      - Leave the attribute out. For another format, upload a new image
    prevent: Copy only your own properties.
    source: 'glance: glance/api/v2/images.py; glance havana: glance/api/v1/images.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z 403 Forbidden: Attribute 'checksum' is read-only."
      - "2026-11-21T12:03:04.123456789Z 403 Forbidden: Forbidden to modify 'size' of active image."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Attribute 'name' was changed.

  - id: glance.too-many-properties
    severity: info
    layer: service
    title: An image has as many properties, tags or members as allowed
    pattern: /limit has been exceeded on the number of allowed image (?<what>\w{4,12})/
    hints: ['limit has been exceeded on the number of allowed image ']
    says: 'an image has as many properties, tags or members as allowed: {what}'
    symptom: The change is refused with 413.
    meaning: The limits are `image_property_quota`, `image_tag_quota`, `image_member_quota` and `image_location_quota`.
    now:
      - Raise the one in question in `[DEFAULT]` of glance-api.conf. For many members make the image a community image
    prevent: Remove what is not used.
    source: 'glance: glance/common/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z The limit has been exceeded on the number of allowed image properties. Attempted: 130, Maximum: 128'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z image_member_quota = 128

  - id: glance.id-taken
    severity: info
    layer: service
    title: The id of an image cannot be used again
    pattern: /An image with identifier \S{1,200} already exists|Image ID \S{1,200} already exists!/
    hints: ['An image with identifier ', ' already exists!']
    says: the id of an image cannot be used again
    symptom: The image is not made, though none with this id is listed.
    meaning: A deleted image keeps its row, so that nobody can put other data under a trusted id.
    now:
      - Let Glance choose the id
    prevent: Refer to images by name or tag.
    source: 'glance essex: glance/api/v1/images.py; glance: glance/db/sqlalchemy/api.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z 409 Conflict: An image with identifier 3f already exists'
      - '2026-11-21T12:03:04.123456789Z 409 Conflict: Image ID 3f already exists!'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image 3f created.

  - id: glance.protection-file
    severity: warning
    layer: service
    title: Glance cannot use its file of protected properties
    pattern: /Invalid configuration in property protection file|Couldn't find property protection file|Malformed property protection rule in/
    hints:
      - Invalid configuration in property protection file
      - Couldn't find property protection file
      - Malformed property protection rule in
    says: Glance cannot use its file of protected properties
    symptom: glance-api does not start, or answers with 500.
    meaning: The file of `property_protection_file` is missing, or a section is no regular expression, or lacks one of create, read, update and delete.
    now:
      - The line before names the rule; correct it, or remove the option
    prevent: Try the file on one controller first.
    source: 'glance: glance/common/exception.py; glance: glance/common/property_utils.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Invalid configuration in property protection file.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z property_protection_file = None

  - id: glance.not-shared
    severity: info
    layer: service
    title: An image is not open for this
    pattern: '/Only shared images have members|Not allowed to create members for image|The requested image has been deactivated|Invalid input received: Image \S{1,40} is not active/'
    hints:
      - Not allowed to create members
      - Only shared images have
      - image has been deactivated
      - ' is not active'
    says: the state or visibility of an image forbids the request
    symptom: The request is refused with 400 or 403.
    meaning: Members need the visibility `shared`, and only the owner adds them. A deactivated image gives no data. "queued" means that no data was uploaded, or the upload failed.
    now:
      - '`openstack image show -c status -c visibility IMAGE`'
      - '`openstack image set --shared IMAGE`, or `--activate`; a queued one: make it anew with `--file`'
    prevent: Look at the status after each upload.
    source: 'Glance: glance/api/v2/image_members.py, image_data.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z 403 Forbidden: Not allowed to create members for image 5538e53c-12ca-4369-8e56-e3598bd19d56.'
      - '2026-11-21T12:03:04.123456789Z 403 Forbidden: Only shared images have members. (HTTP 403)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Unit backup.service is not active

  - id: glance.member-accepts-itself
    severity: info
    layer: service
    title: Only the project that an image is shared with can accept it
    pattern: /not permitted to modify 'status' on this image member/
    hints: [not permitted to modify 'status' on this image member]
    says: only the project that an image is shared with can accept it
    symptom: The image stays "pending" and is not in the list of that project.
    meaning: The owner offers; the member accepts.
    now:
      - 'With the account of the other project: `openstack image set --accept IMAGE_ID`'
    prevent: Pass the id of the image on.
    source: 'glance: glance/api/v2/image_members.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z 403 Forbidden: You are not permitted to modify 'status' on this image member."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Member 4a accepted image 3f.
