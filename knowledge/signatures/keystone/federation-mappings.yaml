# Identity providers and mapping rules of Keystone.

signatures:
  - id: keystone.remote-id-unset
    severity: warning
    layer: identity
    title: Apache does not tell Keystone who the identity provider is
    pattern: /Could not determine Identity Provider ID/
    hints: [Could not determine Identity Provider ID]
    says: Apache does not tell Keystone who the identity provider is
    symptom: Single sign-on ends with an error after the provider’s page.
    meaning: '`remote_id_attribute` names a variable that the module does not set, or no `<Location>` protects this path.'
    now:
      - 'OpenID Connect: `OIDCClaimPrefix "OIDC-"` and `remote_id_attribute = HTTP_OIDC_ISS`; Shibboleth: `Shib-Identity-Provider`; Mellon: `MELLON_IDP`'
      - In keystone.conf the option belongs into `[federation]`, or into the section named after the protocol, such as `[openid]`
      - Compare the path of the request with the `<Location>` blocks; restart Apache
    prevent: Try the log-in with `debug = true` once.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not determine Identity Provider ID. The configuration option HTTP_OIDC_ISS was not found in the request environment.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Identity Provider corp is disabled

  - id: keystone.provider-unknown
    severity: warning
    layer: identity
    title: Keystone cannot tell the identity provider of a log-in
    pattern: '/Could not find Identity Provider identifier in environment|Could not find federated protocol (?<protocol>\S{1,60})|Incoming identity provider identifier not included|Could not find Identity Provider: (?<provider>\S{1,200})/'
    hints:
      - Could not find Identity Provider
      - Could not find federated protocol
      - provider identifier not included
    says: federated log-in fails ({protocol}{provider})
    symptom: Single sign-on ends with 401, 403 or 404.
    meaning: '`remote_id_attribute` (for OpenID Connect `HTTP_OIDC_ISS`) is not set, or Apache does not protect this path; the remote id of the provider differs from the issuer, perhaps by a last slash; or the protocol was not made.'
    now:
      - '`openstack identity provider show IDP`; `openstack federation protocol list --identity-provider IDP`'
      - 'keystone.conf: `remote_id_attribute = HTTP_OIDC_ISS` in the section of the protocol, as `[openid]`; `openstack identity provider set --remote-id ISSUER IDP`'
    prevent: Copy the issuer from the metadata of the provider.
    source: 'keystone: federation/utils.py, exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Could not find Identity Provider identifier in environment
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Could not find federated protocol openid for Identity Provider: corp.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Found Identity Provider corp

  - id: keystone.provider-disabled
    severity: warning
    layer: identity
    title: A provider for single sign-on is disabled
    pattern: /(?:Identity|Service) Provider \S{1,80} is disabled/
    hints: [' is disabled']
    says: a provider for single sign-on is disabled
    symptom: 403 for all its users.
    meaning: It was made without `enabled`, or was disabled.
    now:
      - '`openstack identity provider set --enable NAME`, or `openstack service provider set --enable NAME`'
    prevent: Give `enabled` when a provider is made through the API.
    source: 'keystone: keystone/federation/utils.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Identity Provider corp is disabled
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Role observer was specified in the mapping but does not exist. All roles specified in a mapping must exist before assignment.

  - id: keystone.mapping-malformed
    severity: warning
    layer: identity
    title: The rules of a mapping are refused
    pattern: /Both 'groups' and 'domain' keywords must be specified|Error while parsing rules|Unable to find valid groups while using mapping/
    hints:
      - Both 'groups' and 'domain' keywords must be specified
      - Error while parsing rules
      - Unable to find valid groups while using mapping
    says: the rules of a mapping are refused
    symptom: The mapping cannot be stored, or gives no group.
    meaning: Groups by name need a `domain` beside them, and must exist there. The file must be valid JSON.
    now:
      - '`python3 -m json.tool FILE`; write `{"groups": "{1}", "domain": {"name": "Default"}}`; `openstack group list --domain Default`'
    prevent: Try rules with `keystone-manage mapping_engine`.
    source: 'keystone: keystone/federation/utils.py; keystone: keystone/cmd/cli.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid rule: {'groups': '{1}'}. Both 'groups' and 'domain' keywords must be specified."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to sign SAML assertion. It is likely that this server does not have xmlsec1 installed or this is the result of misconfiguration.

  - id: keystone.mapping-unfit
    severity: warning
    layer: identity
    title: The mapping does not fit what the identity provider sends
    pattern: /Could not map any federated user properties(?!.{0,240} from )|returned by mapping (?<mapping>\S+) was not found in the backend|Local section in mapping (?<other>\S+) refers to a remote match/
    hints: [Could not map any federated, returned by mapping, Local section in mapping]
    says: mapping {mapping}{other} gives no user or group
    symptom: Single sign-on fails after the provider has accepted the user.
    meaning: A rule asks for an attribute that is not sent or has another name (`OIDCClaimPrefix`, a scope that is missing); it names a group that does not exist; or it uses {1} where only one attribute is passed on.
    now:
      - With `debug = true` Keystone logs the attributes that arrive; compare with `openstack mapping show NAME`
      - 'Try it: `keystone-manage mapping_engine --rules rules.json --input attributes.txt`; then `openstack mapping set --rules rules.json NAME`'
    prevent: Try a mapping with the attributes of a real user before it is set.
    source: 'keystone: keystone/federation/utils.py, keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 7 WARNING keystone.federation.utils [req-1 - - - - -] Could not map any federated user properties to identity values. Check debug logs or the mapping used for additional details.
    nearMisses:
      - "2026-11-21 12:03:04.123 7 DEBUG keystone.federation.utils [req-1 - - - - -] mapped_properties: {'user': {'name': 'ann'}}"

  - id: keystone.mapping-role-missing
    severity: warning
    layer: identity
    title: A mapping gives a role that does not exist
    pattern: /Role (?<role>[^\s"',)]{1,160}) was specified in the mapping but does not exist|is a domain-specific role and cannot be assigned within/
    hints:
      - ' was specified in the mapping but does not exist'
      - is a domain-specific role and cannot be assigned within
    says: a mapping names the missing role {role}
    symptom: The log-in fails for users whom this rule fits.
    meaning: 'A mapping makes projects, but no roles. Names count by the letter: `Member` and `_member_` are not `member`.'
    now:
      - '`openstack role list`; `openstack role create ROLE`, or correct the rules with `openstack mapping set --rules FILE NAME`'
    prevent: Make the roles before the mapping.
    source: 'keystone: keystone/auth/plugins/mapped.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Role observer was specified in the mapping but does not exist. All roles specified in a mapping must exist before assignment.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not map user while setting ephemeral user identity. Either mapping rules must specify user id/name or REMOTE_USER environment variable must be set.

  - id: keystone.mapping-without-user
    severity: warning
    layer: identity
    title: A mapping names no user
    pattern: /Could not map user while setting ephemeral user identity/
    hints: [Could not map user while setting ephemeral user identity]
    says: a mapping names no user
    symptom: 401 after the provider’s page.
    meaning: The rule that fits has no `user` in its `local` part, and Apache sets no REMOTE_USER.
    now:
      - 'Add `{"user": {"name": "{0}"}}` to `local`, with the attribute for the name first in `remote`; `openstack mapping set --rules FILE NAME`'
    prevent: Try rules with `keystone-manage mapping_engine`.
    source: 'keystone: keystone/auth/plugins/mapped.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not map user while setting ephemeral user identity. Either mapping rules must specify user id/name or REMOTE_USER environment variable must be set.
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid rule: {'groups': '{1}'}. Both 'groups' and 'domain' keywords must be specified."
