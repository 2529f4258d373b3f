"""`hastack backups restore`."""
from catalog import Catalog
from choice import Choice, choose
from cloud import Cloud
from image_restore import restore_image
from inventory import UNFINISHED
from records import Records
from repository import Repository, RepositoryFailure
from restore import RESTORED_FROM, Restorer, clean_up, workplace
from settings import Failure, Json, Settings, iso, log
from surroundings import find_project, project_for

LANE = "restore"
SUFFIX = "-restored"


def restore(settings: Settings, request: Json) -> Json:
    records, admin, repository = Records(settings), Cloud(settings), Repository(settings)
    with records.lease(LANE):
        clean_up(admin, records, LANE)
        repository.open()
        repository.lock_reads()
        catalog = Catalog(repository)
        choices, left_out = choose(catalog.backups, request)
        into = request.get("into") and find_project(admin, request["into"])
        if request.get("into") and not into:
            raise Failure(f"there is no project {request['into']}")
        restored, errors = [], []
        for choice in choices:
            try:
                manifest = catalog.manifest(choice.backup)
                project = into["id"] if into else project_for(admin, manifest["project"])
                name = request.get("name")
                restored.append(restore_image(admin, records, catalog, manifest, project, name)
                                if request["kind"] == "image" else
                                restore_one(admin, records, catalog, choice, manifest, project, name))
            except Failure as failure:
                if len(choices) == 1 or isinstance(failure, RepositoryFailure):
                    raise
                errors.append(f"{choice.backup.tag('name') or choice.backup.tag('subject')}: {failure}")
        for line in left_out:
            log(line)
        return {"restored": restored, "errors": errors}


def restore_one(admin: Cloud, records: Records, catalog: Catalog, choice: Choice, manifest: Json, project: str,
                name: str | None) -> Json:
    disk = next((each for each in manifest["disks"] if each["volume"] and each["volume"]["id"] == choice.volume), None)
    kind, service, path = ("volume", "volumev3", "/volumes") if disk else ("instance", "compute", "/servers")
    old = disk["volume"] if disk else manifest
    others = admin.all(service, f"{path}/detail", all_tenants=1, project_id=project)
    exists = service in admin.settings.endpoints and admin.find(service, f"{path}/{old['id']}") is not None
    suffix = SUFFIX if exists else ""
    name = (name or (old["name"] or old["id"]) + suffix)[:255]
    result = {"kind": kind, "name": name, "project": project, "backup": manifest["backup"]}
    copies = [each for each in others
              if each["name"] == name and each.get("metadata", {}).get(RESTORED_FROM) == manifest["backup"]]
    for each in copies:
        if UNFINISHED not in each["metadata"]:
            log(f"the {kind} {name} has been restored from this backup before; --name makes another copy")
            return {**result, "id": each["id"], "started": False}
    if copies:
        raise Failure(f"the {kind} {name} ({copies[0]['id']}) is left from a restore that did not finish, and its data "
                      "may be incomplete; delete it, or make another copy with --name")
    log(f"restoring the {kind} {old['name'] or old['id']} of {iso(choice.backup.time)} as {name}")
    # Two copies of a server on one network would do its work twice.
    start = not disk and manifest["server"]["running"] and not exists
    with workplace(admin, records, LANE, project) as place:
        restorer = Restorer(place, catalog, manifest)
        new = restorer.volume(disk, name) if disk else restorer.instance(name, restorer.ports(), suffix)["id"]
        records.update(place.record, complete=True, start=start)
    if place.failure:
        raise Failure(f"the {kind} {name} ({new}) was written, but could not be handed over: {place.failure}")
    return {**result, "id": new, "started": start}
