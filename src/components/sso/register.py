"""Registers the provider in Keystone, or disables it: `python3 - SETTINGS`, with JSON. Every step can be repeated.

The provider's description is written last, and tells `plan` that nothing is left to do.
"""
import json
import sys
import uuid
from typing import Any

import keystone.conf
from keystone import exception
from keystone.common import provider_api, sql
from keystone.server import backends

APIS = provider_api.ProviderAPIs
DESCRIPTION = "Single sign-on"
RULES = [{"remote": [{"type": "HASTACK_SSO_USER"}, {"type": "HASTACK_SSO_GROUPS"}],
          "local": [{"user": {"name": "{0}"}}, {"group_ids": "{1}"}]}]


def found(read: Any, *words: str) -> Any:
    try:
        return read(*words)
    except exception.NotFound:
        return None


def domain_for(name: str, provider: Any) -> str:
    domain = found(APIS.resource_api.get_domain_by_name, name)
    if provider and provider["domain_id"] != (domain or {}).get("id"):
        before = APIS.resource_api.get_domain(provider["domain_id"])["name"]
        sys.exit(f"The users of single sign-on are in {before}. Write that into services.keystone.oidc.domain.")
    if domain is None:
        new = uuid.uuid4().hex
        APIS.resource_api.create_domain(new, {"id": new, "name": name, "description": DESCRIPTION})
        return new
    # Their passwords would stop working, and a namesake at the provider would get no account.
    if not provider and APIS.identity_api.list_users(domain_scope=domain["id"]):
        sys.exit(f"The domain {name} has accounts of its own. Choose another name for services.keystone.oidc.domain.")
    return str(domain["id"])


def register(settings: dict[str, Any], provider: Any) -> None:
    name, protocol, federation = settings["provider"], settings["protocol"], APIS.federation_api
    domain = domain_for(settings["domain"], provider)
    APIS.resource_api.update_domain(domain, {"enabled": True})
    if not found(APIS.identity_api.get_group_by_name, settings["everyone"], domain):
        APIS.identity_api.create_group({"name": settings["everyone"], "domain_id": domain,
                                        "description": "All who have logged in lately"})
    if not provider:
        federation.create_idp(name, {"domain_id": domain, "enabled": False})
    write = federation.update_mapping if found(federation.get_mapping, name) else federation.create_mapping
    write(name, {"rules": RULES, "schema_version": "1.0"})
    if not found(federation.get_protocol, name, protocol):
        federation.create_protocol(name, protocol, {"mapping_id": name, "remote_id_attribute": "HASTACK_SSO_ISSUER"})
    federation.update_idp(name, {"enabled": True, "remote_ids": [settings["issuer"]],
                                 "authorization_ttl": settings["minutes"], "description": settings["description"]})


def disable(provider: Any) -> None:
    """Nothing is deleted. Without this, the application credentials of its users would never expire."""
    APIS.resource_api.update_domain(provider["domain_id"], {"enabled": False})
    APIS.federation_api.update_idp(provider["id"], {"enabled": False})


def main(settings: dict[str, Any]) -> None:
    keystone.conf.configure()
    sql.initialize()
    keystone.conf.CONF([], project="keystone")
    backends.load_backends()
    provider = found(APIS.federation_api.get_idp, settings["provider"])
    register(settings, provider) if "issuer" in settings else disable(provider)


main(json.loads(sys.argv[1]))
