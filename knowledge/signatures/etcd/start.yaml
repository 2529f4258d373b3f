# Flags, variables and addresses with which etcd does not start.

signatures:
  - id: etcd.settings-refused
    severity: critical
    layer: cluster
    title: etcd refuses its settings
    pattern: '/(?:failed to verify flags.{0,20}?"error":"|error verifying flags, )(?!-{0,2}(?:initial-cluster|advertise-client-urls)|expected IP|.{0,200}(?:URL scheme|URL address does|is shadowed by))(?<why>(?:(?!"\}).){1,200})|invalid value \S{1,200} for flag -(?<flag>(?:initial|listen|advertise)-(?:cluster|peer|client|advertise)[\w-]{0,30}): (?!URL scheme|URL address does)|error parsing CompactionRetention/'
    hints:
      - failed to verify flags
      - error verifying flags
      - ' for flag -'
      - error parsing CompactionRetention
    says: 'etcd refuses its settings: {why}{flag}'
    symptom: This member does not start.
    meaning: 'Numbers take no unit, URLs no path, and the state is `new` or `existing`. A comment behind a value becomes part of it. `--config-file` wants YAML without tabs, with URLs as one text, not `ETCD_…=` lines. "not a valid flag": a stray word, or a space behind a backslash in the unit.'
    now:
      - '`systemctl cat etcd` and the file that it names: correct what the message quotes; `systemctl daemon-reload; systemctl restart etcd`'
    prevent: Start one member with a changed file before the others.
    source: etcd 3.5.16, run
    matches:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: {"level":"warn","msg":"failed to verify flags","error":"invalid value \"8GB\" for ETCD_QUOTA_BACKEND_BYTES: parse error"}'
      - 'Nov 21 12:03:04 ctl2 etcd[812]: invalid value "exists" for flag -initial-cluster-state: invalid value'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: {"level":"warn","msg":"failed to verify flags","error":"expected IP in URL for binding (http://ctl1:2380)"}'

  - id: etcd.flag-unknown
    severity: critical
    layer: service
    title: etcd does not know a flag
    # Every program in Go writes the bare line.
    pattern: '/flag provided but not defined: (?<flag>-(?:enable-v2|(?:peer-)?ca-file|log-output|log-package-levels|proxy-(?:dial|read|write)-timeout|experimental-(?:enable-v2v3|initial-corrupt-check|corrupt-check-time)|(?:initial|listen|advertise)-(?:cluster|peer|client|advertise)[\w-]{0,30}))$/'
    hints: [flag provided but not defined]
    programs: /etcd/i
    says: etcd does not know the flag {flag}
    symptom: This member does not start.
    meaning: 'The flag is misspelt, or the program that runs is too old or too new for it: `etcd --version`.'
    now:
      - '`systemctl cat etcd` against `etcd --help`: remove or rename it'
    prevent: Read the list of removed flags before an upgrade.
    source: the message of Go's package flag; from memory, not measured
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: flag provided but not defined: -enable-v2'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 exporter[7]: flag provided but not defined: -web'

  - id: etcd.variable-unknown
    severity: warning
    layer: cluster
    title: etcd passes over a variable that it does not know
    pattern: /unrecognized environment variable(?:","environment-variable":"| )(?<name>ETCD_(?:LISTEN|ADVERTISE|INITIAL|DATA|PEER|CERT|KEY|TRUSTED|CLIENT_CERT)\w{0,40})=/
    hints: [unrecognized environment variable]
    says: etcd does not know {name}
    symptom: 'It runs with the default: on localhost, alone, or without TLS.'
    meaning: The name is misspelt (URL for URLS) or of another release.
    now:
      - '`etcd --help`: each variable is ETCD_ and a flag in capitals, with _ for -'
    prevent: Read the first lines of the log after a change.
    source: etcd 3.5.16, run
    matches:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: {"level":"warn","msg":"unrecognized environment variable","environment-variable":"ETCD_LISTEN_CLIENT_URL=http://10.3.0.1:2379"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: {"level":"warn","msg":"unrecognized environment variable","environment-variable":"ETCD_VERSION=3.5"}'

  - id: etcd.setting-twice
    severity: critical
    layer: database
    title: etcd has a setting as a flag and in its environment
    pattern: /conflicting environment variable\b(?! .?"ETCDCTL_)[^\n]{0,60}is shadowed by corresponding command-line flag(?!.{0,120}ETCDCTL_)/
    hints: [conflicting environment variable]
    says: etcd refuses a setting that it has twice
    symptom: etcd does not start after an upgrade.
    meaning: Since 3.4 etcd reads ETCD_ variables itself, and refuses a flag for the same thing.
    now:
      - '`systemctl cat etcd`: remove the flags from ExecStart, or the variables from the EnvironmentFile'
    prevent: All settings in one place.
    source: 'etcd: pkg/flags/flag.go'
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: conflicting environment variable "ETCD_NAME" is shadowed by corresponding command-line flag (either unset environment variable or disable flag)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z {"level":"fatal","ts":"2026-12-27T13:01:16.727749Z","caller":"flags/flag.go:85","msg":"conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))","environment-variable":"ETCDCTL_ENDPOINTS"}
      - 'Nov 21 12:03:04 ctl1 etcd[70]: recognized environment variable ETCD_NAME, but unused: shadowed by corresponding flag'

  - id: etcd.yaml-refused
    severity: critical
    layer: database
    title: etcd cannot read its file of YAML
    pattern: /cannot unmarshal (?:array|number|string|bool|object) into Go (?:struct field|value of type (?:embed|etcdmain)\.) ?config(?:YAML|Proxy|\b)/
    hints:
      - into Go struct field configYAML
      - into Go value of type embed.config
      - into Go value of type etcdmain.config
    says: etcd cannot read its file of YAML
    symptom: This member stays down.
    meaning: '"Cannot unmarshal array": URLs are written as a list, and must be one string with commas. "Number": the value needs quotes. "Into Go value": `--config-file` names a file of ETCD_NAME=value lines, which is for EnvironmentFile.'
    now:
      - 'Write `listen-client-urls: http://A:2379,http://B:2379` and `auto-compaction-retention: "1"`; give a file of variables to the unit, not to `--config-file`'
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: etcd 3.5.16, run
    instead: [etcd.settings-refused]
    audit: [ET07]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal array into Go struct field configYAML.configJSON.listen-client-urls of type string'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Loading server configuration from "/etc/etcd/etcd.conf.yml"'

  - id: etcd.addresses-disagree
    severity: critical
    layer: database
    title: etcd refuses its name or its addresses
    pattern: '/(?<!^Error: )couldn''t find local name \\?"(?<name>[^"\\]*)\\?" in the initial cluster|--initial-cluster (?:must include|has \S+ but missing from)|--advertise-client-urls is required when|expected IP in URL for binding \((?<url>[^)]*)\)|URL scheme must be http, https, unix, or unixs|URL address does not have the form \\?.host:port/'
    hints:
      - find local name
      - --initial-cluster must include
      - but missing from --initial
      - --advertise-client-urls is required
      - expected IP in URL
      - URL scheme must be http, https, unix
      - URL address does not have the form
    says: etcd refuses its name or its addresses ({name}{url})
    symptom: etcd does not start.
    meaning: 'ETCD_INITIAL_CLUSTER must have ETCD_NAME=ETCD_INITIAL_ADVERTISE_PEER_URLS, letter for letter. The LISTEN URLs take addresses only: no host names, no empty variable. With listen-client-urls, advertise-client-urls must be set too. Every URL needs its scheme and its port.'
    now:
      - Compare them in /etc/default/etcd or /etc/etcd/etcd.conf; set ETCD_ADVERTISE_CLIENT_URLS too
      - '`systemctl restart etcd`'
    prevent: Write the files of all members from one list.
    source: 'etcd: server/config/config.go, server/embed/config.go'
    audit: [ET02, ET03]
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: URL scheme must be http, https, unix, or unixs: ctl1:2380'
      - 'Nov 21 12:03:04 ctl1 etcd[70]: couldn''t find local name "ctl1" in the initial cluster configuration'
      - 'Nov 21 12:03:04 ctl1 etcd[70]: error verifying flags, expected IP in URL for binding (http://ctl1:2380).'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error: couldn''t find local name "ctl1" in the initial cluster configuration'
      - 'Nov 21 12:03:04 ctl1 etcd[70]: initial cluster = ctl1=http://10.0.0.1:2380'

  - id: etcd.two-ways-to-start
    severity: critical
    layer: database
    title: etcd cannot find its cluster in the way that it is told
    pattern: /multiple discovery or bootstrap flags are set|discovery URL should not be set when joining|do not reuse discovery token|has previously registered with discovery service|cannot find local etcd member/
    hints:
      - multiple discovery or bootstrap flags are set
      - discovery URL should not be set when joining
      - do not reuse discovery token
      - has previously registered with discovery service
      - cannot find local etcd member
    says: etcd cannot find its cluster in the way that it is told
    symptom: This member stays down.
    meaning: initial-cluster, discovery and discovery-srv exclude each other. A discovery token serves one first start only, and the SRV records must lead to this member's peer URL.
    now:
      - Keep ETCD_INITIAL_CLUSTER and remove ETCD_DISCOVERY and ETCD_DISCOVERY_SRV. To join a cluster that runs, use `etcdctl member add` and the lines that it prints
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.5.16: embed/config.go, etcdmain/etcd.go'
    instead: [etcd.settings-refused]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: multiple discovery or bootstrap flags are set. Choose one of "initial-cluster", "discovery" or "discovery-srv"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: discovery succeeded'

  - id: etcd.cannot-listen
    severity: critical
    layer: database
    title: etcd cannot open its port
    pattern: '/listen tcp (?<address>\S{1,60}:23(?:79|80)): bind: (?<why>address already in use|cannot assign requested address)/'
    hints: [':2379: bind', ':2380: bind']
    says: 'etcd cannot listen on {address}: {why}'
    symptom: etcd does not start.
    meaning: '"cannot assign": the address in the LISTEN URLs is not on this host: a public one behind NAT, an old one, or the network came later. "in use": the package has started an etcd already, or the URLs name a port twice: 0.0.0.0 includes 127.0.0.1.'
    now:
      - '`ip -br address`; `ss -ltnp | grep -e 2379 -e 2380`'
      - Write the own address into ETCD_LISTEN_PEER_URLS and ETCD_LISTEN_CLIENT_URLS, or stop the other etcd
    prevent: Fixed addresses, and a start after network-online.target.
    source: https://github.com/etcd-io/etcd/issues/3874; https://github.com/shakenfist/shakenfist/issues/688
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: listen tcp 10.0.0.9:2380: bind: cannot assign requested address'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: listening for peers on http://10.0.0.1:2380'

  - id: etcd.start-outlasts-unit
    severity: warning
    layer: cluster
    title: etcd does not finish its start in time
    pattern: '/^etcd\d?\.service: Failed with result ''timeout''|Job for etcd\d?\.service failed because a timeout/'
    hints: [": Failed with result 'timeout'", etcd.service failed because a timeout]
    says: etcd was still starting when its time was up
    symptom: '`systemctl start etcd` hangs, then fails.'
    meaning: etcd reports its start only when more than half of the members run and reach each other. The first one alone never does. Or port 2380 is closed, or ETCD_INITIAL_CLUSTER has a wrong address.
    now:
      - '`systemctl start --no-block etcd` on all members; `nc -vz OTHER 2380`'
    prevent: Start the members of a new cluster together.
    source: https://github.com/etcd-io/etcd/issues/13526
    matches:
      - "Nov 21 12:03:04 ctl2 systemd[1]: etcd.service: Failed with result 'timeout'."
    nearMisses:
      - "Nov 21 12:03:04 ctl2 systemd[1]: etcd.service: Failed with result 'exit-code'."
