"""Restores an image as a new, private one: its owner may have withdrawn it since the backup.

Its id is recorded before it exists, so the next restore of an image removes what a killed one has left.
"""
import uuid

import glance
from catalog import Catalog
from cloud import Cloud
from keys import IMAGE_KEY, store_key
from records import Records
from restore import RESTORED_FROM, workplace
from settings import Failure, Json, log

RECORD = "restoring-image"
# hastack's marks; a signature, which only its owner's key manager can verify; the right to delete the original's key.
LEFT_OUT = ("hastack", "img_signature", "cinder_encryption_key_deletion_policy")


def restore_image(admin: Cloud, records: Records, catalog: Catalog, manifest: Json, project: str,
                  name: str | None) -> Json:
    """The caller holds the lease `restore`."""
    if "image" not in admin.settings.endpoints:
        raise Failure("this cloud has no Glance")
    discard_unfinished(admin, records)
    old, [disk] = manifest["image"], manifest["disks"]
    suffix = "-restored" if admin.find("image", f"/images/{manifest['id']}") else ""
    name = (name or (manifest["name"] or manifest["id"]) + suffix)[:255]
    result = {"kind": "image", "name": name, "project": project, "backup": manifest["backup"], "started": False}
    # Not Glance's filter by name, which gives `in:` and `eq:` a meaning.
    for each in admin.all("image", "/images", owner=project, visibility="all", os_hidden=old["os_hidden"], limit=200):
        if (each["name"], each.get(RESTORED_FROM)) == (name, manifest["backup"]) and is_whole(each, disk):
            log(f"the image {name} has been restored from this backup before; --name makes another copy")
            return {**result, "id": each["id"]}
    new = str(uuid.uuid4())
    fields = {key: value for key, value in old.items() if key != "status" and not key.startswith(LEFT_OUT)}
    fields |= {"id": new, "name": name, "owner": project, "visibility": "private", "protected": False,
               "tags": [tag for tag in old["tags"] if not tag.startswith("hastack")], RESTORED_FROM: manifest["backup"]}
    if "key" in manifest:
        with workplace(admin, records, "restore", project) as place:
            fields |= {IMAGE_KEY: store_key(place.tenant, manifest["key"]),
                       "cinder_encryption_key_deletion_policy": "on_image_deletion"}
    log(f"restoring the image {manifest['name'] or manifest['id']} as {name}, {disk['bytes'] / 1e6:.1f} MB")
    records.update(RECORD, id=new, backup=manifest["backup"], disk=disk, status=old["status"])
    try:
        admin.call("POST", "image", "/images", fields)
        catalog.repository.send(catalog.layers[disk["layers"][0]].snapshot,
                                glance.command(admin.settings, image=new, bytes=disk["bytes"], sha512=disk["sha512"]))
    finally:
        is_kept = discard_unfinished(admin, records)
    if not is_kept:
        raise Failure("Glance's checksum of the new image differed from the backup's, so the image was deleted")
    if old["visibility"] != "private":
        log(f"the original was {old['visibility']}, and the copy is private; "
            f"`hastack openstack -- image set --{old['visibility']} {new}` changes that")
    return {**result, "id": new}


def discard_unfinished(admin: Cloud, records: Records) -> bool:
    """Deletes the recorded image unless it is whole. Returns whether it is."""
    if not (pending := records.get(RECORD)):
        return False
    path = f"/images/{pending['id']}"
    image = admin.find("image", path)
    is_kept = image is not None and is_whole(image, pending["disk"])
    if is_kept and pending["status"] == "deactivated":
        admin.call("POST", "image", f"{path}/actions/deactivate")
    elif image and not is_kept and image.get(RESTORED_FROM) == pending["backup"] and not image["protected"]:
        admin.delete("image", path)
    records.remove(RECORD)
    return is_kept


def is_whole(image: Json, disk: Json) -> bool:
    """With another `hashing_algorithm` than Glance's default, only the sender has compared the checksum."""
    return (image["status"] in ("active", "deactivated") and image["size"] == disk["bytes"]
            and (image["os_hash_algo"] != "sha512" or image["os_hash_value"] == disk["sha512"]))
