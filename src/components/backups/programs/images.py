"""Backs up Glance images. Their data never changes, so it is read once; a new manifest reuses the layer."""
import json
import tempfile
import time
from pathlib import Path

import glance
from catalog import FORMAT, Catalog, Entry, new_id, tags
from cloud import Cloud
from inventory import matches
from keys import IMAGE_KEY, read_key
from records import Records
from restore import workplace
from retention import IMAGE_RENEWAL
from settings import Failure, Json, log
from surroundings import digest

# Set by Glance, or of no use to a new image.
NOT_SAVED = ("id", "owner", "self", "file", "schema", "stores", "locations", "direct_url", "checksum", "size",
             "virtual_size", "created_at", "updated_at", "os_hash_algo", "os_hash_value")


class Images:
    def __init__(self, cloud: Cloud, catalog: Catalog, clouds: list[str]) -> None:
        self.cloud, self.catalog, self.cloud_id = cloud, catalog, clouds[0]
        self.every = [each for hidden in (False, True)
                      for each in cloud.all("image", "/images", visibility="all", os_hidden=hidden, limit=200)]
        self.newest = {each.tag("subject"): each for each in catalog.backups
                       if each.tag("kind") == "image" and each.tag("cloud") in clouds}
        # The newest backup of each image that exists, also if it is no longer selected.
        self.current = {each["id"]: self.newest[each["id"]].tag("backup")
                        for each in self.every if each["id"] in self.newest}

    def selected(self) -> list[tuple[Json, Json]]:
        """With their projects. Not the service project's: hastack makes those again. An image of no size only names
        volume snapshots."""
        domains = {each["id"]: each["name"] for each in self.cloud.all("identity", "/domains")}
        projects = {each["id"]: {"id": each["id"], "name": each["name"], "domain": domains[each["domain_id"]]}
                    for each in self.cloud.all("identity", "/projects") if each["id"] != self.cloud.me()[1]
                    and any(matches(each, pattern) for pattern in self.cloud.settings.projects)}
        return [(each, projects[each["owner"]]) for each in self.every
                if each["owner"] in projects and each["status"] in ("active", "deactivated") and each["size"]]

    def back_up(self, image: Json, project: Json) -> None:
        described = {name: value for name, value in image.items()
                     if name not in NOT_SAVED and not name.startswith("os_glance") and value is not None}
        described["tags"] = sorted(image["tags"])
        data, state = digest([image["created_at"], image["size"]]), digest([described, project])
        last = self.reusable(image["id"], data)
        if last and last.tag("state") == state and time.time() - last.time < IMAGE_RENEWAL:
            return
        backup, name = new_id(), image["name"] or ""
        disk = self.catalog.manifest(last)["disks"][0] if last else self.read(image, f"{backup}.0")
        manifest = {"format": FORMAT, "backup": backup, "kind": "image", "id": image["id"], "name": name,
                    "project": project, "image": described, "disks": [disk]}
        if IMAGE_KEY in image and "key-manager" in self.cloud.settings.endpoints:
            manifest["key"] = self.key_of(image)
        pairs = [("backup", backup), ("subject", image["id"]), ("name", name), ("project", project["id"]),
                 ("project-name", project["name"]), ("uses", disk["layers"][0]), ("data", data), ("state", state)]
        with tempfile.NamedTemporaryFile("w") as file:
            json.dump(manifest, file, indent=1)
            file.flush()
            self.catalog.repository.save(f"{image['id']}.json", tags(self.cloud_id, "image", pairs), ["cat", file.name])
        self.current[image["id"]] = backup
        if not last:
            log(f"backed up the image {project['name']}/{name or image['id']}: {image['size'] / 1e6:.1f} MB")

    def key_of(self, image: Json) -> str:
        """Read as a member of its project: the owner can set the property to the id of anybody's secret."""
        records = Records(self.cloud.settings)
        # Both would use one role assignment, and the first to end would remove it.
        if records.get("pending/restore").get("project") == image["owner"]:
            raise Failure("its key cannot be read during a restore into its project")
        with workplace(self.cloud, records, "backup", image["owner"]) as place:
            return read_key(place.tenant, image[IMAGE_KEY])

    def reusable(self, image: str, data: str) -> Entry | None:
        """`restic repair snapshots` cuts damaged parts out of a layer, and notes the original."""
        last = self.newest.get(image)
        layer = self.catalog.layers.get(last.tag("uses")) if last and last.tag("data") == data else None
        return last if layer and not layer.snapshot.get("original") else None

    def read(self, image: Json, layer: str) -> Json:
        with tempfile.NamedTemporaryFile() as file:
            command = glance.command(self.cloud.settings, image=image["id"], sum=file.name)
            self.catalog.repository.save(f"{layer}.raw", tags(self.cloud_id, "layer", [("layer", layer)]), command)
            return {"role": "image", "volume": None, "bytes": image["size"], "layers": [layer],
                    "sha512": Path(file.name).read_text()}
