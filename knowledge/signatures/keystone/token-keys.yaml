# Fernet, JWS and credential keys of Keystone.

signatures:
  - id: keystone.no-keys
    severity: critical
    layer: identity
    title: Keystone finds no keys
    pattern: /does not contain keys, use keystone-manage|No encryption keys found; run keystone-manage/
    hints: [does not contain keys, No encryption keys found]
    says: Keystone finds no keys here
    symptom: Log in fails whenever this host is asked.
    meaning: The key directory is empty or unreadable for the user keystone. In a new cloud `keystone-manage fernet_setup` and `credential_setup` did not run.
    now:
      - 'On the first host of a new cloud: `keystone-manage fernet_setup --keystone-user keystone --keystone-group keystone`, and the same with `credential_setup`'
      - 'On a host that joins, do not run those: copy /etc/keystone/fernet-keys and credential-keys from another control host'
      - 'The keys are there: `chown -R keystone:keystone` on both directories'
    prevent: Keys are part of the deployment and the backup.
    source: 'keystone: keystone/exception.py, common/fernet_utils.py'
    audit: [OS01]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.common.fernet_utils [None req-0f0f1e1e admin] /etc/keystone/fernet-keys/ does not contain keys, use keystone-manage fernet_setup to create Fernet keys.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO keystone [None req-0f0f1e1e admin] loaded 3 keys

  - id: keystone.keys-unreadable
    severity: critical
    layer: identity
    title: Keystone cannot read its keys for tokens or credentials
    pattern: '/key_repository does not exist or Keystone does not have sufficient permission to access it: (?<path>\S+)|(?<missing>\/\S*(?:fernet|credential)-keys\/?) does not exist|Failed to create key_repository/'
    hints:
      - Failed to create key_repository
      - key_repository does not exist
      - -keys/ does not exist
      - -keys does not exist
    says: Keystone cannot use its key directory {path}{missing}
    symptom: Without fernet-keys nobody can log in; without credential-keys stored credentials fail.
    meaning: Likely the directory was never made here, or belongs to root because a command ran as root. Or `keystone-manage` runs as a user who may not read it.
    now:
      - 'Others have keys: copy the whole directory from another controller with owner and mode'
      - 'It belongs to root: `chown -R keystone:keystone /etc/keystone/fernet-keys; chmod 700 /etc/keystone/fernet-keys`'
      - 'A new cloud only: `keystone-manage fernet_setup --keystone-user keystone --keystone-group keystone`, and `credential_setup` likewise. New keys void all tokens and make stored credentials unreadable'
    prevent: Keys are rotated on one host and copied to the others.
    source: 'keystone: keystone/common/fernet_utils.py'
    audit: [OS01]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to create key_repository: either it already exists or you lack permissions'
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.common.fernet_utils [req-0f0f1e1e admin] Either [fernet_tokens] key_repository does not exist or Keystone does not have sufficient permission to access it: /etc/keystone/fernet-keys/'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO keystone.common.fernet_utils [req-0f0f1e1e admin] Loaded 3 Fernet keys from /etc/keystone/fernet-keys/

  - id: keystone.key-damaged
    severity: critical
    layer: identity
    title: A Fernet key has the wrong form
    pattern: /Fernet key must be 32 url-safe base64-encoded bytes/
    hints: [Fernet key must be 32]
    says: a Fernet key is damaged or has the wrong length
    symptom: 'What needs the key fails: Keystone issues no token, Octavia builds no load balancer. Other programs write the same of their own key.'
    meaning: 'A file in fernet-keys or credential-keys is cut or foreign: the disk was full at a rotation, or a copy broke off. In Octavia: `server_certs_key_passphrase` has not 32 characters.'
    now:
      - '`wc -c /etc/keystone/*-keys/*`: each has 44 bytes; save the directory, then copy it from a sound controller'
      - 'No sound copy: new fernet keys only end all tokens, but new credential keys make the stored credentials unreadable'
    prevent: Copy keys under a temporary name, then rename.
    source: 'cryptography 38: fernet.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] ValueError: Fernet key must be 32 url-safe base64-encoded bytes.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Loaded 3 Fernet keys

  - id: keystone.key-empty
    severity: warning
    layer: identity
    title: A file among the keys of Keystone is empty
    pattern: '/Ignoring empty key found in key repository: (?<file>\S{1,200})/'
    hints: [Ignoring empty key found in key repository]
    says: the key {file} is empty
    symptom: Tokens that other hosts made with this key are refused here.
    meaning: The disk was full at a rotation, or a copy broke off.
    now:
      - '`df /etc/keystone`; copy the whole directory from a controller on which the file has its 44 bytes'
    prevent: Copy into a new directory, then rename it.
    source: 'keystone: common/fernet_utils.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Ignoring empty key found in key repository: /etc/keystone/fernet-keys/2'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Loaded 2 Fernet keys from /etc/keystone/fernet-keys/

  - id: keystone.keys-open-to-all
    severity: warning
    layer: identity
    title: Everybody on the host may read the keys of Keystone
    pattern: /key_repository is world readable/
    hints: [key_repository is world readable]
    says: everybody on the host may read the keys of Keystone
    symptom: None; who has these keys can make any token.
    meaning: The directory was copied or mounted with a wider mode. It is not why a request fails.
    now:
      - '`chown -R keystone:keystone DIRECTORY; chmod 700 DIRECTORY`'
    prevent: Copy keys with `rsync -a`.
    source: 'keystone: keystone/common/fernet_utils.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] key_repository is world readable: /etc/keystone/fernet-keys/'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Using a system-scoped token to create a project-scoped or domain-scoped token is not allowed.

  - id: keystone.fernet-unknown
    severity: warning
    layer: identity
    title: Keystone meets tokens that it cannot read
    pattern: /(?:Could not recognize Fernet token|This is not a recognized Fernet token)/
    hints: [recognize Fernet token, recognized Fernet token]
    says: Keystone does not recognize a token
    symptom: Every second or third request answers 401, at random.
    meaning: 'The fernet keys of the hosts differ: each reads only its own tokens. With one host: the keys were made anew or rotated too often (`max_active_keys`), or a client sends what is no token, such as `OS_TOKEN` from an old guide.'
    now:
      - '`sha256sum /etc/keystone/fernet-keys/* | sort` on every control host: must be equal'
      - 'They differ: keep a copy of each, then copy the directory of one to all (owner keystone, 0600). No restart is needed; tokens of the replaced keys stop working'
      - 'One client only: `unset OS_TOKEN OS_URL`, and log in anew'
    prevent: Rotate in one place and distribute; never by cron on each host.
    source: 'keystone: keystone/token/token_formatters.py; admin guide: Fernet token FAQ'
    audit: [OS01, OS02]
    atLeast: 2
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING keystone.server.flask.application [None req-0f0f1e1e admin] Could not recognize Fernet token
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO keystone [None req-0f0f1e1e admin] fernet ready

  - id: keystone.jws-keys-missing
    severity: warning
    layer: identity
    title: Keystone has no keys for JWS tokens
    pattern: /You can generate a key pair using `keystone-manage/
    hints: [You can generate a key pair using `keystone-manage]
    says: Keystone has no keys for JWS tokens
    symptom: Keystone does not start with `provider = jws`.
    meaning: The private key or the public keys are not in the directories of `[jwt_tokens]`.
    now:
      - '`keystone-manage create_jws_keypair --keystone-user keystone --keystone-group keystone`; put private.pem into `jws_private_key_repository`, and the public keys of all hosts into `jws_public_key_repository`'
    prevent: Copy each public key to all controllers.
    source: 'keystone: keystone/token/providers/jws/core.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] /etc/keystone/jws-keys/private/private.pem does not exist. You can generate a key pair using `keystone-manage create_jws_keypair`.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] key_repository is world readable: /etc/keystone/fernet-keys/'

  - id: keystone.credential-keys-differ
    severity: critical
    layer: identity
    title: Keystone cannot decrypt a stored credential
    pattern: /Credential could not be decrypted/
    hints: [Credential could not be decrypted]
    says: a stored credential does not fit the credential keys
    symptom: EC2 and S3 keys or TOTP fail; listing credentials ends with 500.
    meaning: /etc/keystone/credential-keys differs between the hosts, was made anew at a reinstallation, or was rotated without `credential_migrate`.
    now:
      - '`sha256sum /etc/keystone/credential-keys/*` on all hosts; save the directory of each host, then copy the old keys from a host or backup that has them'
      - Without them the credentials are lost and must be made again
    prevent: Back up these keys with the database; `keystone-manage credential_migrate` before each rotation.
    source: 'keystone: keystone/credential/providers/fernet/core.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR keystone.credential.providers.fernet.core [req-1 - - - - -] Credential could not be decrypted. Please contact the administrator
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING keystone.credential.providers.fernet.core [req-1 - - - - -] Encrypting credentials with the null key.

  - id: keystone.null-key
    severity: warning
    layer: identity
    title: Keystone stores credentials without a key of its own
    pattern: /Encrypting credentials with the null key/
    hints: [Encrypting credentials with the null key]
    says: Keystone stores credentials without a key of its own
    symptom: None; whoever reads the database reads EC2 keys and TOTP secrets.
    meaning: '`keystone-manage credential_setup` did not run on this host, or its directory cannot be read.'
    now:
      - 'Other controllers have /etc/keystone/credential-keys: copy it from there'
      - 'None has: back up the database; run `keystone-manage credential_setup --keystone-user keystone --keystone-group keystone` on one, copy it to all, then `keystone-manage credential_migrate` with the same options'
    prevent: Keep the credential keys in the backup.
    source: 'keystone: keystone/credential/providers/fernet/core.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Encrypting credentials with the null key. Please properly encrypt credentials using `keystone-manage credential_setup`
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to rotate credential keys because not all credentials are encrypted with the primary key.

  - id: keystone.credentials-not-migrated
    severity: warning
    layer: identity
    title: The credential keys cannot be rotated yet
    pattern: /Unable to rotate credential keys because not all credentials/
    hints: [Unable to rotate credential keys because not all credentials]
    says: the credential keys cannot be rotated yet
    symptom: '`credential_rotate` stops.'
    meaning: Some credentials still use the key before, which the rotation would drop.
    now:
      - '`keystone-manage credential_migrate --keystone-user keystone --keystone-group keystone`; then rotate'
    prevent: Migrate after every rotation.
    source: 'keystone: keystone/cmd/cli.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to rotate credential keys because not all credentials are encrypted with the primary key.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] /etc/keystone/jws-keys/private/private.pem does not exist. You can generate a key pair using `keystone-manage create_jws_keypair`.
