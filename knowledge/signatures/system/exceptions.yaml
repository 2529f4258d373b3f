# What the name of an exception tells when nothing else explains an error: which sort of fault it is, who raised it, and
# where to look. The names are those of OpenStack's services, its clients and libraries, which end alike everywhere.

shared:
  # `nova.exception.PortInUse: Port 3f is still in use`: its name, and what it says.
  raised-start: \b(?<error>(?:[A-Z]\w{0,50}?)?
  raised-end: '(?:Error|Exception|Failure)?)(?:_Remote)?: (?<text>[^\n]{1,160})'
  names: 'oslo and the services: exceptions.py, exception.py of each'
  whole: The last line of the traceback that begins with a name of the service itself says what it was doing

signatures:
  - id: exception.not-found
    severity: warning
    layer: service
    title: A service looks for something that is not there
    general: kind
    pattern: /<<system.raised-start>>(?:NotFound|DoesNotExist|NotExists?|NoSuch[A-Z]\w{0,30})<<system.raised-end>>/
    hints: [NotFound, DoesNotExist, NotExist, NoSuch]
    says: '{program}: {error}: {text}'
    symptom: What was asked of the service fails.
    meaning: It was deleted meanwhile, was never made, belongs to another project or region, or one service still knows it and the other does not.
    now:
      - '`openstack KIND show ID` as administrator: is it there? In which project?'
      - 'It comes again every minute: a service keeps something that others have forgotten; restart it, then look what it still lists'
    prevent: Delete through the API, never in a database.
    source: <<system.names>>
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] nova.exception.ServiceGroupNotFound: group 3f is unknown'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 INFO nova.api [req-1 - - - - -] nova.exception.ServiceGroupNotFound: group 3f is unknown'
      - |-
        2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Unhandled: FileStoreNotFound: x
        2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] OSError: [Errno 17] File exists: '/srv/x'

  - id: exception.in-use
    severity: warning
    layer: service
    title: A service finds something in use or made already
    general: kind
    pattern: /<<system.raised-start>>(?:InUse|Conflict|AlreadyExists|Exists|Duplicate\w{0,20}|Busy|AlreadyAttached)<<system.raised-end>>/
    hints: [InUse, Conflict, Exists, Duplicate, 'Busy: ', AlreadyAttached]
    says: '{program}: {error}: {text}'
    symptom: What was asked of the service fails; mostly it works when what is in the way is gone.
    meaning: Something of this name, address or number exists, is attached elsewhere, or is being changed right now.
    now:
      - 'The identifier in the message: `openstack port|volume|server show ID` says who has it'
      - 'Nobody has it any more: it is left over from something that broke off; delete or detach it through the API'
    prevent: Wait for the end of one change before the next; names with a number when scripts make things.
    source: <<system.names>>
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] nova.exception.ComputeResourcesInUse: it is held'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] It is still held.

  - id: exception.refused
    severity: warning
    layer: identity
    title: A service is not allowed what it asks
    general: kind
    pattern: /<<system.raised-start>>(?:Unauthorized|Forbidden|NotAuthorized|AccessDenied|NotAllowed|PolicyNotAuthorized|AuthFailed)<<system.raised-end>>/
    hints: [Unauthorized, Forbidden, NotAuthorized, AccessDenied, NotAllowed, AuthFailed]
    says: '{program}: {error}: {text}'
    symptom: What needs the other service fails.
    meaning: 'Unauthorized: the log-in itself is wrong (account, password, project, domain). Forbidden: the log-in is right, the role is missing.'
    now:
      - 'Log in with the account and password of the section that the service uses: `openstack --os-username nova … token issue`'
      - '`openstack role assignment list --user ACCOUNT --names`: `admin` or `service` in the project `service`'
    prevent: Passwords of service accounts in one place, written to files by a program.
    source: <<system.names>>
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR heat.engine [req-1 - - - - -] heat.common.exception.Forbidden: You are not allowed to use this'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR heat.engine [req-1 - - - - -] Forbidden fruit

  - id: exception.timeout
    severity: warning
    layer: service
    title: A service waited in vain
    general: kind
    pattern: /<<system.raised-start>>(?:Time[dD]?[oO]ut|TimeoutExpired|WaitTimeout)<<system.raised-end>>/
    hints: ['imeout: ', imeoutE, imedOut, TimeOut]
    says: '{program}: {error}: {text}'
    symptom: What was asked takes long, then fails.
    meaning: The other side is overloaded, hangs, or its answer does not come back.
    now:
      - <<system.whole>>; then the log of the other side at the same time
      - 'Everything is slow: `uptime` and `iostat -x 1 3` on the controllers, `rabbitmqctl list_queues name messages | sort -k2 -n | tail`'
    prevent: Load and latency in the monitoring; a longer time only when the work really takes so long.
    source: <<system.names>>
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR manila.share [req-1 - - - - -] manila.exception.ShareServerTimeout: waited 300 s'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR manila.share [req-1 - - - - -] timeout is 300

  - id: exception.no-connection
    severity: warning
    layer: service
    title: A service loses or does not get a connection
    general: kind
    pattern: /<<system.raised-start>>(?:Connect(?:ion)?(?:Refused|Reset|Aborted|Failed|Forced|Closed)?(?:Error|Failure|Exception)?|CommunicationError|Disconnected|BrokenPipeError)<<system.raised-end>>/
    hints: [Connect, CommunicationError, Disconnected, BrokenPipe]
    says: '{program}: {error}: {text}'
    symptom: What needs the other side fails.
    meaning: The other side is down, was restarted, or something between the two cut the connection.
    now:
      - Whose address is in the message or the traceback? `nc -vz ADDRESS PORT` from this host
      - 'Only now and then: time-outs of the load balancer that are shorter than the connection is idle'
    prevent: Connections that are used again within the time-outs of the load balancer.
    source: <<system.names>>
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR glance.api [req-1 - - - - -] requests.exceptions.ConnectionError: aborted by the other side'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR glance.api [req-1 - - - - -] Connected: yes'

  - id: exception.value-refused
    severity: warning
    layer: service
    title: A service refuses a value
    general: kind
    pattern: /<<system.raised-start>>(?:BadRequest|Invalid(?:[A-Z]\w{0,40})?|Validation(?:Failed)?|Malformed\w{0,20}|UnprocessableEntity|NotSupported|Unsupported\w{0,30}|Unacceptable)<<system.raised-end>>/
    hints:
      - BadRequest
      - Invalid
      - Validation
      - Malformed
      - Unprocessable
      - NotSupported
      - Unsupported
      - Unaccept
    says: '{program}: {error}: {text}'
    symptom: What was asked fails, every time in the same way.
    meaning: A request, a property of an image or flavor, or an option holds what this release does not take.
    now:
      - 'Whatever the message names: compare it with the documentation of this release (`openstack --version`, `dpkg -l | grep nova`)'
      - 'It comes at the start of the service: the option in its file; `hastack audit /etc` names options that are unknown or wrong'
    prevent: Services and clients of one release.
    source: <<system.names>>
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR cinder.api [req-1 - - - - -] cinder.exception.InvalidVolumeType: the type wants a key'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR cinder.api [req-1 - - - - -] The type is invalid

  - id: exception.limit
    severity: warning
    layer: service
    title: A limit is reached
    general: kind
    pattern: /<<system.raised-start>>(?:OverQuota|QuotaExceeded|LimitExceeded|LimitReached|TooMany\w{0,30}|NoMore\w{0,30}|Exhausted)<<system.raised-end>>/
    hints: [OverQuota, QuotaExceeded, LimitExceeded, LimitReached, TooMany, NoMore, Exhausted]
    says: '{program}: {error}: {text}'
    symptom: New things are refused; what exists goes on.
    meaning: A quota of the project, a limit in the configuration, or the room for names and numbers is used up.
    now:
      - '`openstack quota show --usage PROJECT`'
      - Delete what nobody needs, or `openstack quota set --WHAT N PROJECT`
    prevent: Quotas that fit the hardware, watched before they are reached.
    source: <<system.names>>
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] neutron_lib.exceptions.NoMoreNetworks: none left'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] Too many cooks

  - id: exception.command-failed
    severity: warning
    layer: service
    title: A command that a service ran has failed
    general: kind
    pattern: '/(?:ProcessExecutionError|CalledProcessError|CommandError|Unexpected error while running command)(?:: (?:Unexpected error while running command\.?)?|\.)?(?:.*?Command:? ''?(?<command>[^\n'']{1,100}?)(?:''| returned| Exit code|$))?(?:.*?[Ee]xit (?:code|status):? ?(?<code>\d+))?(?:.*?Stderr: [ub]?[''"]?(?<why>[^\n]{2,160}))?/'
    hints: [ProcessExecutionError, CalledProcessError, CommandError, while running command]
    says: '{program}: the command {command} failed ({code}): {why}'
    symptom: The work that needs this command ends half done.
    meaning: What the command wrote as `Stderr` is the reason; the service only repeats it.
    now:
      - 'Run the command by hand, as the user of the service: `sudo -u nova COMMAND`'
      - 'It works by hand: rights (`sudo`, rootwrap, AppArmor, SELinux), or what it needed is there by now'
    prevent: The same packages on all hosts of a role.
    source: 'oslo.concurrency: oslo_concurrency/processutils.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] oslo_concurrency.processutils.ProcessExecutionError: Unexpected error while running command. Command: ebtables -t nat -L Exit code: 255 Stdout: Stderr: The kernel lacks this table'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] The command ended well

  - id: exception.peer-failed
    severity: warning
    layer: service
    title: Another service answered with an error of its own
    general: kind
    pattern: /<<system.raised-start>>(?:InternalServerError|ServiceUnavailable|BadGateway|GatewayTimeout|HttpServerError|RemoteError|ServerFault)<<system.raised-end>>/
    hints: [ServerError, Unavailable, BadGateway, GatewayTimeout, RemoteError, ServerFault]
    says: '{program}: {error}: {text}'
    symptom: What needs the other service fails.
    meaning: 'This service only tells it: the fault stands in the log of the one that was asked, at the same second.'
    now:
      - 'Look for the request (`req-…`) in the logs of the other services: `grep -rl REQ-ID /var/log`'
      - 'Nothing there: the answer came from the load balancer; are its servers up?'
    prevent: Logs of all services in one place, with the number of the request.
    source: <<system.names>>
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR heat.engine [req-1 - - - - -] heat.common.exception.RemoteError: something over there'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR heat.engine [req-1 - - - - -] A remote error

  - id: exception.database
    severity: warning
    layer: service
    title: The database refuses a statement of a service
    general: kind
    pattern: '/\b(?<error>DB\w{0,30}Error|(?:Operational|Programming|Internal|Integrity|Data|Interface)Error(?=: \()|(?:StaleData|ResourceClosed|PendingRollback)Error): (?:\([\w.]{1,50}\) )?(?:\((?<number>\d{4}), )?(?<text>[^\n]{1,160})/'
    hints:
      - DBE
      - DBI
      - DBM
      - DBN
      - DBR
      - DBC
      - DBD
      - OperationalE
      - ProgrammingE
      - InternalE
      - IntegrityE
      - DataE
      - InterfaceE
      - ClosedE
      - RollbackE
    says: '{program}: the database answers {number} {text}'
    symptom: The request fails; what was written in it is taken back.
    meaning: 'The number is the reason in the words of MariaDB: `perror NUMBER` on a database host explains it.'
    now:
      - '`perror NUMBER`; the statement stands in the message after `SQL:`'
      - 'After an upgrade: was `SERVICE-manage db sync` (`nova-manage api_db sync` too) run to its end?'
    prevent: The steps for the database in each upgrade, in the order of the release notes.
    source: 'oslo.db: oslo_db/exception.py; SQLAlchemy: sqlalchemy/exc.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] oslo_db.exception.DBDataError: (pymysql.err.DataError) too long'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] DB is fine
