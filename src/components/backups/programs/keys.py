"""The keys of encrypted volumes, images and TPMs, in Barbican. A manifest holds a key in hexadecimal, which is also the
LUKS passphrase (cinder/volume/drivers/rbd.py). So a backup needs neither Barbican's database nor its master key.
"""
import base64
from urllib.parse import quote

from cloud import Cloud
from settings import Failure, Json

# The property of an image that Cinder has made from an encrypted volume.
IMAGE_KEY = "cinder_encryption_key_id"


def read_key(cloud: Cloud, key_id: str) -> str:
    require_barbican(cloud)
    return bytes(cloud.call("GET", "key-manager", f"/secrets/{quote(key_id, safe='')}/payload", raw=True)).hex()


def store_key(tenant: Cloud, key: str) -> str:
    require_barbican(tenant)
    fields = {"secret_type": "symmetric", "algorithm": "aes", "bit_length": len(key) * 4,
              "payload": base64.b64encode(bytes.fromhex(key)).decode(), "payload_content_encoding": "base64",
              "payload_content_type": "application/octet-stream"}
    return str(tenant.call("POST", "key-manager", "/secrets", fields)["secret_ref"].rsplit("/", 1)[1])


def encrypted_type(admin: Cloud, usable: list[Json], wanted: str) -> str:
    """The one of that name if it encrypts, else any that does."""
    require_barbican(admin)
    for each in sorted(usable, key=lambda each: bool(each["name"] != wanted)):
        if admin.call("GET", "volumev3", f"/types/{each['id']}/encryption").get("provider") == "luks":
            return str(each["name"])
    raise Failure("the backup has an encrypted volume, and this project has no encrypted volume type")


def require_barbican(cloud: Cloud) -> None:
    if "key-manager" not in cloud.settings.endpoints:
        raise Failure("it is encrypted, and this cloud has no Barbican; add `barbican: true` to the services")
