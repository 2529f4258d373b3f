# The Erlang installation below RabbitMQ.

signatures:
  - id: rabbitmq.no-erlang
    severity: critical
    layer: messaging
    title: RabbitMQ does not find Erlang
    pattern: '/(?:exec: erl|\berl: command|escript\W{0,3}): (?:not found|No such file)|\berl: command not found/'
    hints: ['exec: erl: not found', 'erl: command not found', escript]
    says: erl is not in the PATH of RabbitMQ
    symptom: RabbitMQ does not start on this host.
    meaning: Erlang is not installed, or lies in a directory that only the shell of a person has in its PATH.
    now:
      - Install Erlang from the same source as RabbitMQ, or add its directory to `PATH` in rabbitmq-env.conf
    prevent: Install both from packages.
    source: 'RabbitMQ: deps/rabbit/scripts/rabbitmq-server'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /usr/lib/rabbitmq/bin/rabbitmq-server: line 73: exec: erl: not found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: perl: command not found'

  - id: rabbitmq.erlang-unfit
    severity: critical
    layer: messaging
    title: RabbitMQ and Erlang are of releases that do not fit
    pattern: /This RabbitMQ version cannot run on Erlang (?<version>\S+)|undef,\[\{rabbit_(?:prelaunch|boot)|RabbitMQ requires Erlang|erlang_version_too_old/
    hints: [cannot run on Erlang, 'undef,[{rabbit_', requires Erlang, erlang_version_too_old]
    says: RabbitMQ does not run on this Erlang {version}
    symptom: RabbitMQ does not start.
    meaning: One of the two was upgraded without the other, or they come from different sources of packages. Mostly the Erlang of the distribution is too old; one that is too new fails as well.
    now:
      - '`apt policy erlang-base rabbitmq-server`: both from the same source'
      - 'https://www.rabbitmq.com/docs/which-erlang: which belong together'
    prevent: '`apt-mark hold erlang-base rabbitmq-server`, upgraded together.'
    source: 'RabbitMQ manual: Erlang version requirements; rabbit_prelaunch_erlang_compat.erl, rabbit_plugins.erl'
    matches:
      - 2026-11-21T12:03:04.123456789Z This RabbitMQ version cannot run on Erlang 21.0
      - 2026-11-21T12:03:04.123456789Z {error,{erlang_version_too_old,"x"}}
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Erlang 25.3 [jit]

  - id: rabbitmq.erlang-too-new
    severity: critical
    layer: messaging
    title: RabbitMQ ends at its start with noproc
    pattern: /init terminating in do_boot(?:",| \()noproc[})]/
    hints: ['do_boot",noproc', do_boot (noproc]
    says: RabbitMQ does not start (noproc)
    symptom: This member stays down.
    meaning: 'Mostly Erlang is too new: RabbitMQ before 3.7.7 does not run on Erlang 21 or later. An update of the system or of the image brought it.'
    now:
      - Upgrade RabbitMQ, or install Erlang 20.3 (19.3 for 3.6.10 and older) and hold that package
      - https://www.rabbitmq.com/docs/which-erlang says which belong together
    prevent: Take both from one source, and pin the release of Erlang.
    source: https://www.rabbitmq.com/which-erlang.html; https://github.com/docker-library/rabbitmq/issues/284
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: {"init terminating in do_boot",noproc}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: init terminating in do_boot (noproc)'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>     reason: noproc'

  - id: rabbitmq.code-not-loaded
    severity: critical
    layer: messaging
    title: Erlang cannot load the code of RabbitMQ or of its tools
    pattern: '/compiled for a later version of the run-?time system|please re-compile this module with|escript: exception error: undefined function (?:rabbitmqctl_escript|''Elixir\.RabbitMQCtl''):main/'
    hints:
      - compiled for a later version of the run
      - please re-compile this module
      - 'escript: exception error: undefined'
    says: Erlang cannot load RabbitMQ
    symptom: The server or rabbitmqctl ends at once.
    meaning: Erlang is older than the one this RabbitMQ or plugin was built for, or a second, older Erlang comes first in PATH.
    now:
      - '`type -a erl`; `erl -noshell -eval ''io:format("~s~n", [erlang:system_info(otp_release)]), halt().''`'
      - Install the Erlang that https://www.rabbitmq.com/docs/which-erlang names for this release, and remove the other
    prevent: Take both from one source.
    source: 'Erlang 27: the messages of beam.smp; https://github.com/rabbitmq/rabbitmq-server/issues/1810'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: This BEAM file was compiled for a later version of the runtime system than the current (Erlang/OTP 25).'
      - 'Nov 21 12:03:04 ctl2 sh[812]: escript: exception error: undefined function rabbitmqctl_escript:main/1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: escript: exception error: no match of right hand side value'

  - id: rabbitmq.erlang-part-missing
    severity: critical
    layer: messaging
    title: Erlang cannot load a part of itself or of RabbitMQ
    pattern: /\{undef,\[\{rabbit,boot,|^\W{0,4}\{(?<module>mnesia),system_info,\[directory\],\[\]\}|\{"no such file or directory","(?<file>\w+\.app)"\}/
    hints: ['{undef,[{rabbit,boot,', '{mnesia,system_info,[directory],[]}', '.app"}']
    says: Erlang cannot load a part of itself or of RabbitMQ ({module}{file})
    symptom: RabbitMQ does not start on this host.
    meaning: Erlang is too old for this RabbitMQ, or was installed or built without some of its applications, such as mnesia, crypto or ssl.
    now:
      - '`erl -noshell -eval ''io:format("~s~n", [erlang:system_info(otp_release)]), halt().''`; compare with https://www.rabbitmq.com/docs/which-erlang'
      - Install a whole Erlang from the same source as RabbitMQ
    prevent: Install both from packages of one source.
    source: https://github.com/rabbitmq/rabbitmq-server/issues/1693 and 7653
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: {"init terminating in do_boot",{undef,[{rabbit,boot,[],[]},{init,start_em,1,[]}]}}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: [{mnesia,system_info,[directory],[]},'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Application mnesia started

  - id: rabbitmq.erlang-incomplete
    severity: warning
    layer: messaging
    title: Erlang cannot run one of its own programs
    pattern: '/erlexec: Error \d{1,3} executing|inet_gethost: not found|Can not execute \S{0,200}inet_gethost|ERLANG_HOME not set correctly/'
    hints: ['erlexec: Error', inet_gethost, ERLANG_HOME not set correctly]
    says: Erlang cannot run one of its own programs
    symptom: Neither the broker nor its tools start.
    meaning: Erlang was upgraded or moved and an old path is left (PATH, ERLANG_HOME), its packages are of two sources, or its directory is closed to this user.
    now:
      - '`type -a erl`; install one Erlang that fits this RabbitMQ, and restart the broker. On Windows set ERLANG_HOME to the directory above bin, and install the service anew'
    prevent: Try a change on one member first.
    source: 'Erlang/OTP 27: the messages of erlexec; RabbitMQ 4.1: rabbitmq-service.bat'
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> erlexec: Error 2 executing '/usr/lib/erlang/erts-12.2/bin/beam.smp'."
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> inet_gethost 4

  - id: rabbitmq.boot-file-missing
    severity: critical
    layer: messaging
    title: Erlang does not find its boot file
    pattern: /cannot get bootfile/
    hints: [cannot get bootfile]
    says: Erlang does not find its boot file
    symptom: This member stays down.
    meaning: 'The installation of Erlang is incomplete or mixed: packages of two sources, a moved directory, or ERL_ROOTDIR or PATH lead to another one.'
    now:
      - "`type -a erl; erl -noshell -eval 'halt().'`; install one Erlang from one source anew"
    prevent: Try a change on one member first, and restart it before the others.
    source: Erlang/OTP 27, run
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> init terminating in do_boot ({cannot get bootfile,start_clean.boot})
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Running boot step database defined by app rabbit

  - id: rabbitmq.no-crypto
    severity: critical
    layer: messaging
    title: Erlang cannot do the cryptography that RabbitMQ needs
    pattern: /crypto:notsup|error:notsup|Unable to load crypto library|\{undef,\[\{crypto,|\{:undef, \[\{:crypto,|\{on_load_function_failed,crypto\b/
    hints: [on_load_function_failed, '[{:crypto,', notsup, load crypto library, '{crypto,']
    says: Erlang cannot do the cryptography that is asked of it
    symptom: RabbitMQ does not start.
    meaning: Erlang was built for another OpenSSL, erlang-crypto is missing, or the host runs in FIPS mode, which forbids hashes such as MD5.
    now:
      - '`erl -noshell -eval "crypto:start(), io:format(\"~p~n\", [crypto:info_lib()]), halt()."`'
      - 'Erlang from the same distribution as OpenSSL: `apt install --reinstall erlang-base erlang-crypto`'
    prevent: Packages of RabbitMQ’s own source for both.
    source: 'Erlang: crypto; RabbitMQ manual: Erlang version requirements'
    matches:
      - 2026-11-21 12:03:04.123 [error] <0.1.0>     error:notsup
      - 2026-11-21 12:03:04.123 [error] <0.1.0> {on_load_function_failed,crypto}
    nearMisses:
      - 2026-11-21 12:03:04.123 [info] <0.1.0> Server startup complete; 4 plugins started.

  - id: rabbitmq.erlang-flag
    severity: critical
    layer: messaging
    title: Erlang refuses a flag of the server
    pattern: '/^Usage: beam(?:\.smp)? \[flags\]/'
    hints: ['Usage: beam']
    says: Erlang refuses its flags
    symptom: This member stays down.
    meaning: The line above names the flag. It comes from SERVER_ADDITIONAL_ERL_ARGS or SERVER_ERL_ARGS, and has a wrong value or is of another release of Erlang.
    now:
      - '`grep -r ERL_ARGS /etc/rabbitmq; systemctl cat rabbitmq-server`: correct or remove it'
    prevent: Look over these flags at each upgrade of Erlang.
    source: RabbitMQ 4.0, run
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Usage: beam.smp [flags] [ -- [init_args] ]'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Starting RabbitMQ 4.0.5 on Erlang 27.3

  - id: rabbitmq.no-threads
    severity: critical
    layer: messaging
    title: Erlang cannot start its threads
    pattern: '/Failed to create (?:aux|poll|scheduler|async|dirty (?:cpu|io) scheduler) thread|^Failed to create thread: (?:Resource temporarily|Operation not permitted)/'
    hints:
      - Failed to create aux thread
      - Failed to create poll thread
      - Failed to create scheduler thread
      - Failed to create async thread
      - 'Failed to create dirty '
      - 'Failed to create thread: '
    programs: /rabbit|beam|erl|docker|podman/i
    says: Erlang cannot start its threads
    symptom: RabbitMQ does not start on this host.
    meaning: 'It starts several for each core, and the limit of processes is too low for a large host: TasksMax, nproc or the pids limit of the container. With "not permitted" or error 1, the seccomp profile of an old container runtime refuses the call.'
    now:
      - Raise the limit, or `SERVER_ADDITIONAL_ERL_ARGS="+S 4:4"` in rabbitmq-env.conf
      - 'Not permitted: update the container runtime'
    prevent: Give RabbitMQ a fixed number of schedulers on large hosts.
    source: https://github.com/rabbitmq/rabbitmq-server/issues/8795; https://github.com/Juniper/contrail-operator/issues/534
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Failed to create dirty cpu scheduler thread 2, error = 11'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Starting broker'

  - id: rabbitmq.erlang-no-room
    severity: critical
    layer: messaging
    title: Erlang gets no memory or processes at its start
    pattern: /Failed to create main carrier for|Failed to create super carrier|Cannot allocate executable memory/
    hints:
      - Failed to create main carrier for
      - Failed to create super carrier
      - Cannot allocate executable memory
    says: Erlang gets no memory or processes at its start
    symptom: This member stays down.
    meaning: The host or container has too little memory, or `ulimit -v` limits it. Executable memory is refused by SELinux or by MemoryDenyWriteExecute in the unit.
    now:
      - '`free -m; ulimit -v`; `systemctl show rabbitmq-server -p MemoryMax -p LimitAS -p MemoryDenyWriteExecute`; raise or remove the limit'
    prevent: Try a change on one member first, and restart it before the others.
    source: 'Erlang/OTP 27: the messages of beam.smp'
    programs: /rabbit|beam|erl|docker|podman/i
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Failed to create main carrier for ll_alloc
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Memory high watermark set to 3000 MiB

  - id: rabbitmq.crash-dump
    severity: warning
    layer: messaging
    title: Erlang has stopped and written a crash dump
    pattern: /Crash dump (?:is being|was) written to/
    hints: [Crash dump is being written, Crash dump was written]
    says: Erlang has stopped and written a crash dump
    symptom: The broker or the command has ended.
    meaning: This line does not say why. The reason stands above it; most often the host's name does not resolve, the cookie or a directory has the wrong owner, a file of settings is wrong, or Erlang does not fit this RabbitMQ.
    now:
      - '`grep -a -m1 Slogan erl_crash.dump` (in /var/lib/rabbitmq or /var/log/rabbitmq); `journalctl -u rabbitmq-server -n 100`'
      - '`getent hosts $(hostname -s); ls -la /var/lib/rabbitmq`'
    prevent: Try a change on one member first.
    source: Erlang/OTP 27, run
    vague: true
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Crash dump is being written to: erl_crash.dump...done'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Crash dump directory: /var/log/rabbitmq'
