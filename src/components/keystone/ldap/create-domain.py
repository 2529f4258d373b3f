"""Creates the Keystone domain of the directory: `python3 - NAME ID`.

Keystone binds a domain's file to the domain only when it starts, so this cannot wait for the API. The IDs of directory
users are derived from the domain's ID, which is therefore fixed. `immutable` keeps the domain from being renamed or
deleted by accident.
"""
import sys

import keystone.conf
from keystone import exception
from keystone.common import provider_api, sql
from keystone.server import backends

name, domain_id = sys.argv[1:]
keystone.conf.configure()
sql.initialize()
keystone.conf.CONF([], project="keystone")
backends.load_backends()
resources = provider_api.ProviderAPIs.resource_api
try:
    renamed = resources.get_domain(domain_id)["name"]
except exception.DomainNotFound:
    domain = {"id": domain_id, "name": name, "description": "LDAP directory", "options": {"immutable": True}}
    resources.create_domain(domain_id, domain)
else:
    sys.exit(f"The domain {name} was renamed to {renamed}. Rename it back: its role assignments belong to it.")
