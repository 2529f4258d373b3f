"""Keystone's side of single sign-on. Written by hastack; local changes are overwritten.

Apache passes the claims as WSGI variables over a Unix socket. No HTTP request can set those: its headers become HTTP_*.
Source: Keystone 27, auth/plugins/mapped.py, identity/shadow_backends/sql.py, models/token_model.py
"""
import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

from keystone import exception
from keystone.assignment import COMPUTED_ASSIGNMENTS_REGION
from keystone.common import driver_hints, provider_api, sql
from keystone.identity import core
from keystone.identity.backends import base, sql_model
from keystone.identity.backends import sql as backend
from keystone.models.token_model import TokenModel

Application = Callable[[dict[str, Any], Any], Any]
Json = dict[str, Any]

APIS = provider_api.ProviderAPIs
Seen = sql_model.ExpiringUserGroupMembership


def install(for_users: Application, keystone: Application, path: str) -> Application:
    settings = json.loads(Path(path).read_text())
    forget_left_groups()
    list_members_of_last_login()
    list_users_once()
    require_recent_login(settings)

    def application(environ: Json, start_response: Any) -> Any:
        if "HASTACK_FROM_APACHE" not in environ:
            return for_users(environ, start_response)
        # With it, the method `external` would look for a user of that name in the domain Default.
        environ.pop("REMOTE_USER", None)
        environ.update(SCRIPT_NAME="", PATH_INFO=environ["REQUEST_URI"].partition("?")[0])
        return keystone(environ | assertion(environ, settings), start_response)

    return application


def assertion(environ: Json, settings: Json) -> Json:
    """Groups go by their ids: Keystone's mapping would evaluate a name that looks like JSON or a list."""
    token, userinfo = (json.loads(environ.get(name, "{}").encode("latin-1"))
                       for name in ("OIDC_id_token_payload", "OIDC_userinfo_json"))
    if not (issuer := token.get("iss")):
        return {}
    claims = userinfo | token
    user, given = claims.get(settings["userClaim"]), claims.get(settings["groupsClaim"])
    # The mapping splits a value at semicolons.
    if not isinstance(user, str) or not re.fullmatch(r"[^;]{1,255}", user):
        return {"HASTACK_SSO_ISSUER": issuer}
    names = [settings["everyone"], *(given if isinstance(given, list) else [given])]
    domain = APIS.resource_api.get_domain_by_name(settings["domain"])["id"]
    groups = APIS.identity_api.list_groups(domain_scope=domain, hints=driver_hints.Hints())
    return {"HASTACK_SSO_ISSUER": issuer, "HASTACK_SSO_USER": user,
            "HASTACK_SSO_GROUPS": ";".join(each["id"] for each in groups if each["name"] in names)}


def forget_left_groups() -> None:
    """Keystone only adds memberships at a login, and would keep the others until they expire."""
    shadow = core.Manager.shadow_federated_user

    def shadow_federated_user(self: Any, idp_id: str, protocol_id: str, user: Json, group_ids: Any = None) -> Any:
        found = shadow(self, idp_id, protocol_id, user, group_ids)
        with sql.session_for_write() as session:
            left = session.query(Seen).filter(Seen.user_id == found["id"], Seen.group_id.notin_(group_ids or []))
            has_left = left.delete(synchronize_session=False)
        if has_left:
            COMPUTED_ASSIGNMENTS_REGION.invalidate()
        return found

    core.Manager.shadow_federated_user = shadow_federated_user


def list_members_of_last_login() -> None:
    """Also those whose membership has expired: a student who is on holiday keeps her desktop."""
    permanent = backend.Identity.list_users_in_group

    def list_users_in_group(self: Any, group_id: str, hints: Any) -> Any:
        is_filtered = bool(hints.filters)
        found = {each["id"]: each for each in permanent(self, group_id, hints)}
        with sql.session_for_read() as session:
            seen = session.query(sql_model.User).join(Seen).filter(Seen.group_id == group_id)
            found |= {each.id: base.filter_user(each.to_dict()) for each in ([] if is_filtered else seen)}
        return list(found.values())

    backend.Identity.list_users_in_group = list_users_in_group


def list_users_once() -> None:
    """A user who was registered before her first login is found twice by name, and clients then refuse the name."""
    both = core.Manager._handle_shadow_and_local_users

    def once(self: Any, driver: Any, hints: Any) -> Any:
        return list({each["id"]: each for each in both(self, driver, hints)}.values())

    core.Manager._handle_shadow_and_local_users = once


def require_recent_login(settings: Json) -> None:
    """Keystone lets only the roles of groups expire. With a role of her own, a user whom the provider has dropped would
    keep her application credentials, EC2 keys and trusts for ever."""
    validate = TokenModel._validate_token_user

    def has_lapsed(user: Json) -> bool:
        if APIS.resource_api.get_domain(user["domain_id"])["name"] != settings["domain"]:
            return False
        return not any((each["name"], each["domain_id"]) == (settings["everyone"], user["domain_id"])
                       for each in APIS.identity_api.list_groups_for_user(user["id"]))

    def validate_token_user(self: Any) -> None:
        validate(self)
        # Keystone does not look at this in a federated login.
        if self.is_federated and not self.user["enabled"]:
            raise exception.TokenNotFound(f"The account {self.user['name']} is disabled.")
        # A federated token ends hours after its login.
        users = [self.trustor, self.user] if self.trust_scoped else [] if self.is_federated else [self.user]
        for user in filter(has_lapsed, users):
            raise exception.TokenNotFound(f"The single sign-on of {user['name']} has expired. Log in with a browser.")

    TokenModel._validate_token_user = validate_token_user
