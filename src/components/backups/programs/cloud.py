"""The OpenStack APIs, with the service user of backups."""
import time
from typing import Any
from urllib.parse import urlencode

from settings import Failure, Json, Settings

VERSIONS = {"compute": "compute 2.98", "volumev3": "volume 3.67"}
STORES = ("rbd", "nfs", "lvm")
# Keystone 27 ends a list here, and says so only with list_limit set.
KEYSTONE_MAX_DB_LIMIT = 1000
# A busy Nova needs longer for its default of 1,000 than the load balancers wait.
NOVA_PAGE = 200


class Refused(Failure):
    def __init__(self, message: str, status: int) -> None:
        super().__init__(message)
        self.status = status


class Cloud:
    """In the service project, or in the one with this id."""

    def __init__(self, settings: Settings, project: str | None = None) -> None:
        from keystoneauth1 import session
        from keystoneauth1.identity import v3

        login = settings.login
        scope = {"project_id": project} if project else {"project_name": login["project"],
                                                         "project_domain_id": "default"}
        auth = v3.Password(settings.endpoints["identity"], username=login["user"], password=login["password"],
                           user_domain_id="default", **scope)
        self.settings = settings
        self.session = session.Session(auth, verify=settings.ca, timeout=90)

    def call(self, method: str, service: str, path: str, body: Json | bytes | None = None, raw: bool = False) -> Any:
        """Only GET is repeated: a second POST could create an object twice. `raw`: the answer is bytes."""
        from keystoneauth1.exceptions import ClientException

        headers = {"OpenStack-API-Version": VERSIONS[service]} if service in VERSIONS else {}
        if isinstance(body, bytes):
            headers["Content-Type"] = "application/octet-stream"
        if raw:
            headers["Accept"] = "application/octet-stream"
        content: Json = {"data": body} if isinstance(body, bytes) else {"json": body}
        for left in reversed(range(4 if method == "GET" else 1)):
            try:
                response = self.session.request(self.settings.endpoints[service] + path, method, headers=headers,
                                                raise_exc=False, **content)
                if response.ok and raw:
                    return response.content
                if response.ok:
                    return response.json() if response.content else None
                status, reason = response.status_code, reason_of(response)
            except ClientException as error:
                status, reason = 503, str(error)
            if status < 500 or not left:
                break
            time.sleep(5)
        raise Refused(f"{service} refused {method} {path.split('?')[0]}: {reason}", status)

    def find(self, service: str, path: str) -> Json | None:
        """One object; None if it does not exist."""
        try:
            found = self.call("GET", service, path)
        except Refused as refusal:
            if refusal.status == 404:
                return None
            raise
        return dict(found if service == "image" else next(iter(found.values())))

    def show(self, service: str, path: str) -> Json:
        if (found := self.find(service, path)) is None:
            raise Failure(f"{path[1:]} was deleted")
        return found

    def all(self, service: str, path: str, **filters: object) -> list[Json]:
        key = path.split("/")[1].replace("-", "_")
        found: list[Json] = []
        if key == "servers":
            filters["limit"] = NOVA_PAGE
        while service in self.settings.endpoints:
            page = self.call("GET", service, f"{path}?{urlencode(filters)}")
            if page.get("truncated") and any(each["id"] == filters.get("marker") for each in page[key]):
                raise Failure(f"Keystone truncates the list of {key}; raise or remove list_limit in keystone.conf")
            found += page[key]
            if not page[key] or not has_more(page, key):
                break
            filters["marker"] = page[key][-1]["id"]
        # After a marker that is still being scheduled, Nova starts over with the scheduled instances.
        return list({each["id"]: each for each in found}.values()) if key == "servers" else found

    def create(self, service: str, path: str, fields: Json) -> Json:
        kind = path.split("/")[1].removeprefix("os-").replace("-", "_")[:-1]
        return dict(self.call("POST", service, path, {kind: fields})[kind])

    def act(self, service: str, path: str, action: str, fields: Json | None = None) -> Any:
        return self.call("POST", service, f"{path}/action", {action: fields})

    def delete(self, service: str, path: str) -> None:
        try:
            self.call("DELETE", service, path)
        except Refused as refusal:
            if refusal.status != 404:
                raise

    def me(self) -> tuple[str, str]:
        """The ids of the user and the project."""
        from keystoneauth1.exceptions import ClientException

        try:
            return self.session.get_user_id(), self.session.get_project_id()
        except ClientException as error:
            raise Refused(f"Keystone refused the login: {error}", 503) from None


def has_more(page: Json, key: str) -> bool:
    """Glance and Keystone have no list of links."""
    # Nova counts an instance that is being scheduled twice and lists it once. The page is then short, and has no link.
    building = sum(each.get("status") == "BUILD" for each in page[key]) if key == "servers" else 0
    # Half a page allows for a lowered api.max_limit.
    if building and len(page[key]) + building >= NOVA_PAGE / 2:
        return True
    is_cut = page.get("truncated") or (key in ("domains", "projects") and len(page[key]) >= KEYSTONE_MAX_DB_LIMIT)
    return bool(is_cut) or "next" in page or any(link["rel"] == "next" for link in page.get(f"{key}_links", []))


def reason_of(response: Any) -> str:
    try:
        said = response.json()
        return str(said.get("message") or said.get("description") or next(iter(said.values()))["message"])
    except (ValueError, KeyError, TypeError, AttributeError, StopIteration):
        return f"HTTP {response.status_code}"


def stored(volume: Json, settings: Settings) -> Json:
    """Where Cinder keeps it. A migrated volume is stored under another id."""
    host, _, backend = (volume.get("os-vol-host-attr:host") or "").partition("@")
    backend = backend.split("#")[0]
    pool = settings.host.volume_pools().get(backend)
    return {"store": backend if pool is None else "rbd", "pool": pool, "host": host, "size": volume["size"],
            "stored_as": f"volume-{volume.get('os-vol-mig-status-attr:name_id') or volume['id']}"}
