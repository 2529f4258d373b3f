# Single sign-on to Keystone by SAML and OpenID Connect.

signatures:
  - id: keystone.sso-without-origin
    severity: warning
    layer: identity
    title: Single sign-on is begun at Keystone instead of the dashboard
    pattern: /Request must have an origin query parameter|Missing entity ID from environment/
    hints: [Request must have an origin query parameter, Missing entity ID from environment]
    says: single sign-on is begun at Keystone instead of the dashboard
    symptom: The log-in ends with 400 or 401 after the provider’s page.
    meaning: 'The address lost its `?origin=`, mostly since `OIDCRedirectURI` is the websso path itself, or the log-in began at the provider. "Entity ID": `remote_id_attribute` names a variable that Apache does not set.'
    now:
      - Give `OIDCRedirectURI` a path of its own inside the protected Location, such as /v3/redirect_uri; begin at the dashboard
      - 'OpenID Connect: `remote_id_attribute = HTTP_OIDC_ISS`'
    prevent: Follow the guide to federation of your release.
    source: 'keystone: keystone/api/auth.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Request must have an origin query parameter
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Only admin or trustor can delete a trust

  - id: keystone.dashboard-not-trusted
    severity: warning
    layer: identity
    title: Keystone does not send tokens to this dashboard
    pattern: /(?<url>https?:\/\/\S{1,200}) is not a trusted dashboard host/
    hints: [is not a trusted dashboard host]
    says: '{url} is not among the trusted dashboards'
    symptom: Single sign-on ends with 401 after the provider has accepted the user.
    meaning: '`trusted_dashboard` in `[federation]` must be that very URL, with scheme, port, path and last slash. Behind a proxy Horizon often says http where https is listed.'
    now:
      - 'keystone.conf: one line `trusted_dashboard = URL` for each; restart Keystone'
      - 'If the URL wrongly has http: set `SECURE_PROXY_SSL_HEADER` in Horizon, and X-Forwarded-Proto at the proxy'
    prevent: One public name for Horizon.
    source: 'keystone: keystone/api/auth.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR keystone.api.auth [req-1 - - - - -] http://cloud.example.org/auth/websso/ is not a trusted dashboard host
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG keystone [req-1 - - - - -] federation.trusted_dashboard = ['https://cloud.example.org/auth/websso/']

  - id: keystone.saml-no-metadata
    severity: warning
    layer: service
    title: Shibboleth has no metadata of the identity provider
    pattern: /No MetadataProvider available|Unable to locate metadata for identity provider/
    hints: [No MetadataProvider available, Unable to locate metadata for identity provider]
    says: Shibboleth has no metadata of the identity provider
    symptom: Single sign-on ends with an error page at once.
    meaning: '`<MetadataProvider>` in shibboleth2.xml is missing or its address is not reached, or `entityID` in `<SSO>` differs from that in the metadata.'
    now:
      - /var/log/shibboleth/shibd.log; correct the two; `shibd -t`; restart shibd and Apache
    prevent: Keep a local copy of the metadata.
    source: 'keystone: doc/source/admin/federation/shibboleth.inc; the wording was not checked against Shibboleth'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] shibsp::ConfigurationException: No MetadataProvider available.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] opensaml::FatalProfileException: Unable to locate metadata for identity provider (https://idp)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] mod_wsgi: Compiled for Python/2.7.5. Runtime using Python/2.7.12.'

  - id: keystone.saml-cannot-sign
    severity: warning
    layer: identity
    title: Keystone cannot sign a SAML assertion
    pattern: /Unable to sign SAML assertion|Error while reading metadata file/
    hints: [Unable to sign SAML assertion, Error while reading metadata file]
    says: Keystone cannot sign a SAML assertion
    symptom: The switch to another cloud ends with 500.
    meaning: xmlsec1 is not installed, or `certfile`, `keyfile` or `idp_metadata_path` of `[saml]` is missing or not readable for keystone.
    now:
      - Install xmlsec1; check those files; `keystone-manage saml_idp_metadata` prints the metadata
    prevent: Put the same files on all controllers.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to sign SAML assertion. It is likely that this server does not have xmlsec1 installed or this is the result of misconfiguration.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oidc_provider_static_config: could not retrieve metadata from url: https://sso/.well-known/openid-configuration'

  - id: keystone.oidc-address
    severity: warning
    layer: identity
    title: OpenID Connect returns to another address than it left
    pattern: /no "mod_auth_openidc_state\S{0,80}" state cookie found|the URL (?:hostname|scheme) \([^)]{1,100}\) of the configured OIDCRedirectURI does not match/
    hints: [state cookie found, configured OIDCRedirectURI]
    says: the log-in by OpenID Connect loses its state
    symptom: After the identity provider the browser shows an error.
    meaning: '`OIDCRedirectURI` has another name or scheme than the address of Keystone that Horizon sends the browser to; behind a proxy Apache does not see https; or the controllers differ in `OIDCCryptoPassphrase`.'
    now:
      - The same public address in `OIDCRedirectURI` and `WEBSSO_KEYSTONE_URL`; behind a proxy `OIDCXForwardedHeaders X-Forwarded-Proto`
    prevent: One passphrase and one cache for all controllers.
    source: 'mod_auth_openidc: src/handle/response.c, request.c'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: oidc_restore_proto_state: no "mod_auth_openidc_state_x1" state cookie found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: state cookie set'

  - id: keystone.oidc-provider-unreached
    severity: warning
    layer: identity
    title: Apache cannot fetch the metadata of the OpenID provider
    pattern: /could not retrieve metadata from url/
    hints: [could not retrieve metadata from url]
    says: Apache cannot fetch the metadata of the OpenID provider
    symptom: Single sign-on ends with 500 at once.
    meaning: '`OIDCProviderMetadataURL` is wrong (newer Keycloak has no /auth in it), the controller has no way or proxy there, or does not trust the certificate.'
    now:
      - '`curl URL` on the controller, or in its container; own CA: `OIDCCABundlePath FILE`; proxy: `OIDCOutgoingProxy`'
    prevent: Give the controllers the CA of the provider.
    source: 'mod_auth_openidc: src/mod_auth_openidc.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oidc_provider_static_config: could not retrieve metadata from url: https://sso/.well-known/openid-configuration'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oidc_util_json_string_print: oidc_util_check_json_error: response contained an "error" entry with value: ""invalid_client""'

  - id: keystone.oidc-client-refused
    severity: warning
    layer: identity
    title: The OpenID provider refuses Keystone as a client
    pattern: '/entry with value: \\?"{1,2}\\?"?(?:invalid_client|unauthorized_client)|Invalid parameter: redirect_uri|redirect_uri_mismatch/'
    hints: ['entry with value: ', 'Invalid parameter: redirect_uri', redirect_uri_mismatch]
    says: the OpenID provider refuses Keystone as a client
    symptom: Single sign-on fails at or after the provider’s page.
    meaning: '`OIDCClientID` or `OIDCClientSecret` is not what the provider has, or `OIDCRedirectURI` is not registered there, letter by letter.'
    now:
      - Compare the three with the client at the provider; restart Apache
    prevent: Register the public address of Keystone.
    source: 'mod_auth_openidc: its check of the entry "error" in answers; auth_openidc.conf'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oidc_util_json_string_print: oidc_util_check_json_error: response contained an "error" entry with value: ""invalid_client""'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oidc_get_remote_user: OIDCRemoteUserClaim is set to "email", but could not set the remote user based on the requested claim "email" and the available claims for the user'

  - id: keystone.oidc-claim-missing
    severity: warning
    layer: identity
    title: The claim for the name of the user is not sent
    pattern: /could not set the remote user based on the requested claim/
    hints: [could not set the remote user based on the requested claim]
    says: the claim for the name of the user is not sent
    symptom: Single sign-on ends with 401 or 500 after the provider’s page.
    meaning: '`OIDCRemoteUserClaim` names a claim that this user lacks, or whose scope is not asked for.'
    now:
      - '`OIDCScope "openid email profile"`, or a claim that every user has; restart Apache'
    prevent: Use a claim that the provider always sends.
    source: 'mod_auth_openidc: src/handle/response.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oidc_get_remote_user: OIDCRemoteUserClaim is set to "email", but could not set the remote user based on the requested claim "email" and the available claims for the user'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oidc_proto_validate_iat: "iat" validation failure (1700000000): JWT was issued more than 600 seconds ago'

  - id: keystone.oidc-clock
    severity: warning
    layer: identity
    title: An OpenID token is from another time
    pattern: /"iat" validation failure|"exp" validation failure/
    hints: ['"iat" validation failure', '"exp" validation failure']
    says: an OpenID token is from another time
    symptom: Single sign-on fails.
    meaning: The clocks of controller and provider differ; or a client sends a token that has expired.
    now:
      - '`chronyc tracking` on both; get a new token'
    prevent: Give both the same time servers.
    source: 'mod_auth_openidc: the checks of iat and exp'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oidc_proto_validate_iat: "iat" validation failure (1700000000): JWT was issued more than 600 seconds ago'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oidc_check_config_openid_openidc: mandatory parameter 'OIDCCryptoPassphrase' is not set"

  - id: keystone.oidc-directive-missing
    severity: warning
    layer: identity
    title: A directive that mod_auth_openidc needs is missing
    pattern: /mandatory parameter '(?<name>[^\s"',)]{1,160})' is not set/
    hints: [mandatory parameter ']
    says: the directive {name} is not set
    symptom: Apache does not start.
    meaning: It is missing, or stands in another virtual host than the other OIDC lines.
    now:
      - Add it to the site of Keystone; `OIDCCryptoPassphrase` must be equal on all controllers
    prevent: Keep all OIDC lines in one place.
    source: 'mod_auth_openidc: src/cfg/check.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oidc_check_config_openid_openidc: mandatory parameter 'OIDCCryptoPassphrase' is not set"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH01796: AuthType openid-connect configured without corresponding module'
