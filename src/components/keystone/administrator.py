
import os, sys

import keystone.conf
from keystone import exception
from keystone.common import provider_api, sql
from keystone.server import backends

CAUSES = {
    AssertionError: "Keystone has another password of admin",
    exception.AccountLocked: "admin is locked after failed log-ins",
    exception.UserDisabled: "admin is disabled in Keystone",
    exception.PasswordExpired: "the password of admin has expired; it is prolonged, and 'hastack rotate --password' gives another",
}

keystone.conf.configure()
sql.initialize()
keystone.conf.CONF([], project="keystone")
backends.load_backends()
identity = provider_api.ProviderAPIs.identity_api
password = os.environ["OS_BOOTSTRAP_PASSWORD"]
user = identity.get_user_by_name("admin", keystone.conf.CONF.identity.default_domain_id)
try:
    identity.driver.authenticate(user["id"], password)
except tuple(CAUSES) as error:
    print(CAUSES[type(error)])
    if sys.argv[1] == "mend":
        identity.update_user(user["id"], {"enabled": True, "password": password})
