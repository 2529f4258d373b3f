# Agents of Pacemaker for web servers, plain programs, guests and containers.

signatures:
  - id: pacemaker.web-server-missing
    severity: warning
    layer: cluster
    title: The agent does not find its web server or a client to ask it
    pattern: /apache httpd program not found|not found or is not an executable!|nginx binary not found|could not find a http client/
    hints:
      - apache httpd program not found
      - not found or is not an executable!
      - nginx binary not found
      - could not find a http client
    says: the agent does not find its web server or a client to ask it
    symptom: The resource does not start on this host.
    meaning: The web server is not installed on this member, or lies elsewhere than `httpd` says. The monitor needs wget or curl.
    now:
      - Install it on all members; `pcs resource update RESOURCE httpd=/usr/sbin/PROGRAM`
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: The same packages on all members.
    source: 'resource-agents: heartbeat/apache, nginx'
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: ERROR: apache httpd program not found'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: apache not running'

  - id: pacemaker.web-config-unread
    severity: warning
    layer: cluster
    title: The agent cannot read the configuration of its web server
    pattern: '/reported a configuration error\.|Cannot parse config file \[|ERROR: Port number .{0,80}is invalid!|Invalid STATUSURL/'
    hints:
      - reported a configuration error.
      - Cannot parse config file [
      - 'ERROR: Port number '
      - Invalid STATUSURL
    says: the agent cannot read the configuration of its web server
    symptom: The resource does not start on this host.
    meaning: The file has an error, or names certificates, directories or an address that are not on this member yet. The agent also takes port and PID file from it, and does not follow every variable.
    now:
      - '`nginx -t` or `apachectl configtest` on that member; set `port` and `statusurl` in the resource'
      - Start file system and address before it; then `pcs resource cleanup RESOURCE`
    prevent: Test the configuration on all members after each change.
    source: 'resource-agents: heartbeat/nginx, apache'
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: ERROR: /usr/sbin/nginx -q -t -c /etc/nginx/nginx.conf reported a configuration error.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: nginx: the configuration file syntax is ok'

  - id: pacemaker.apache-pid-not-seen
    severity: info
    layer: cluster
    title: The agent waits for Apache to come up
    pattern: /waiting for apache \S{1,200} to come up/
    hints: [waiting for apache /]
    says: the agent waits for Apache to come up
    symptom: The resource does not start on this host.
    meaning: Once or twice that is ordinary. If it goes on until the timeout, Apache ends at once, or writes its PID file elsewhere than the agent looks, or /server-status does not answer.
    now:
      - Read the error log of Apache; `ss -ltnp` shows whether systemd has started another one on that port
      - Write `PidFile` into the file of `configfile`; on Debian set `configfile=/etc/apache2/apache2.conf`
      - '`curl -i http://localhost/server-status` on that member must give 200: it needs `SetHandler server-status` and `Require local`, and no redirect or proxy rule may catch it'
    prevent: PidFile and the status page in the configuration of all members.
    source: 'resource-agents: heartbeat/apache'
    atLeast: 5
    matches:
      - |
        Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: waiting for apache /etc/httpd/conf/httpd.conf to come up
        Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: waiting for apache /etc/httpd/conf/httpd.conf to come up
        Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: waiting for apache /etc/httpd/conf/httpd.conf to come up
        Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: waiting for apache /etc/httpd/conf/httpd.conf to come up
        Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: waiting for apache /etc/httpd/conf/httpd.conf to come up
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: apache not running'

  - id: pacemaker.apache-status-page
    severity: critical
    layer: cluster
    title: The agent of Apache does not get the status page
    pattern: /Failed to access httpd status page/
    hints: [Failed to access httpd status page]
    says: the agent cannot fetch the status page of Apache
    symptom: If it lasts, Apache is taken for failed and stopped. Once, during a start that succeeds, it does no harm.
    meaning: mod_status is off, /server-status is not allowed from localhost or is redirected, or Apache does not listen where `statusurl` points. Or neither wget nor curl is installed. Or it listens on the floating address only, which starts later.
    now:
      - On each member add `<Location /server-status>` with `SetHandler server-status` and `Require local`
      - '`curl -i http://localhost/server-status`; set `statusurl`; `pcs resource cleanup RESOURCE`'
      - '`apachectl configtest`; `systemctl disable httpd` (apache2): only the cluster may start it'
    prevent: Try the page on every member before the resource is made.
    source: 'resource-agents: heartbeat/apache'
    matches:
      - 'Nov 21 12:03:04 ctl1 apache(web)[812]: ERROR: Failed to access httpd status page.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 apache(web)[812]: INFO: Successfully retrieved http header at http://localhost:80'

  - id: pacemaker.tomcat-paths
    severity: warning
    layer: cluster
    title: The agent does not find Java or Tomcat
    pattern: /JAVA_HOME or CATALINA_HOME or CATALINA_BASE does not exist|java command does not exist\.|No default tomcat start script detected|does not have a connector listening to that port/
    hints:
      - JAVA_HOME or CATALINA_HOME or CATALINA_BASE does not exist
      - java command does not exist.
      - No default tomcat start script detected
      - does not have a connector listening to that port
    says: the agent does not find Java or Tomcat
    symptom: The resource does not start on this host.
    meaning: '`java_home` or `catalina_home` is wrong on this member; an update of Java changes its directory. `statusurl` must have a port of server.xml.'
    now:
      - '`pcs resource update RESOURCE java_home=DIRECTORY catalina_home=DIRECTORY`, with links that updates keep'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: For Tomcat of a package take `systemd:tomcat`.
    source: 'resource-agents: heartbeat/tomcat'
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: ERROR: java command does not exist.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: java command is /usr/bin/java'

  - id: pacemaker.program-does-not-stay
    severity: warning
    layer: cluster
    title: The program of a generic agent ends at once
    pattern: '/(?:ERROR: |reason:|reason=''|'' \()(?:\S{1,200}: .{0,200} could not be started|binfile \S{1,200} does not exist or is not executable by)/'
    hints: [' could not be started', does not exist or is not executable by]
    says: the program of a generic agent ends at once
    symptom: The resource does not start on this host.
    meaning: '`anything` watches the process that it started: a program that forks into the background counts as dead. Else the program is missing on this member, or its port is taken; azure-lb needs nc or socat.'
    now:
      - Run it in the foreground (`cmdline_options`), or write a unit and use `systemd:UNIT`
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: systemd resources for plain programs.
    source: 'resource-agents: heartbeat/anything, azure-lb'
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: ERROR: binfile /opt/app/run does not exist or is not executable by app.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: app: /opt/app/run started successfully'

  - id: pacemaker.guest-agent-failed
    severity: warning
    layer: cluster
    title: The agent cannot start or migrate a guest
    pattern: '/Failed to start virtual domain (?<guest>[\w.-]{0,100}\w)|ERROR: (?<other>[\w.-]{1,100}): live migration to \S{1,200} failed: \d|reason(?::|='')[\w.-]{1,100}: live migration to /'
    hints: [Failed to start virtual domain, ': live migration to ']
    says: libvirt refuses the guest {guest}{other}
    symptom: The guest is down, or is restarted instead of migrated.
    meaning: 'Its disk, bridge or CPU is missing on this member. Migration: root cannot reach the other libvirt without a question (SSH key, known_hosts), or TCP 49152 to 49215 is closed.'
    now:
      - 'The log of libvirt on that member says why. `virsh create FILE` does too, but only when the guest runs nowhere: two on one disk destroy it'
      - '`virsh -c qemu+ssh://OTHER/system list` from each member'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Try each guest on each member by hand first.
    source: 'resource-agents: heartbeat/VirtualDomain'
    matches:
      - 'Mar  4 09:12:44 ctl2 VirtualDomain(g1)[2210]: ERROR: g1: live migration to ctl3 failed: 1'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 VirtualDomain(g1)[2210]: INFO: g1: live migration to ctl3 succeeded.'

  - id: pacemaker.guest-definition-unfit
    severity: warning
    layer: cluster
    title: The agent cannot define its guest
    pattern: /Unable to determine domain name\.|Failed to define virtual domain |Failed to start required virtual |has no state during stop operation/
    hints:
      - Unable to determine domain name.
      - 'Failed to define virtual domain '
      - 'Failed to start required virtual '
      - has no state during stop operation
    says: the agent cannot define its guest
    symptom: The resource does not start on this host.
    meaning: '`config` must be an XML file of libvirt that all members can read, outside of /etc/libvirt/qemu: the agent undefines the guest. Or libvirt does not run here, or lacks the network or pool.'
    now:
      - '`virsh dumpxml GUEST > FILE`, copy it to all members, and name it in `config`'
      - '`virsh list --all; virsh net-list --all` on that member; then `pcs resource cleanup RESOURCE`'
    prevent: Definitions of guests on shared storage or copied to all.
    source: 'resource-agents: heartbeat/VirtualDomain'
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: ERROR: Unable to determine domain name.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: Virtual domain g1 currently has no state, retrying.'

  - id: pacemaker.guest-forced-off
    severity: warning
    layer: cluster
    title: A guest did not shut down in time and was switched off
    pattern: /Issuing forced shutdown \(destroy\) request for domain|Xen domain \S{1,200} will be destroyed!/
    hints: [Issuing forced shutdown (destroy) request for domain, will be destroyed!]
    says: a guest did not shut down in time and was switched off
    symptom: The guest loses what it had not written.
    meaning: The guest ignores the power button (no acpid, a locked Windows), or needs longer than the timeout of the stop. With `force_stop=true` this is what was asked for.
    now:
      - '`pcs resource update RESOURCE op stop timeout=300s`; to move it alive: `pcs resource meta RESOURCE allow-migrate=true`'
    prevent: Try `virsh shutdown` with each guest.
    source: 'resource-agents: heartbeat/VirtualDomain, Xen'
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: Issuing forced shutdown (destroy) request for domain g1.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: Issuing graceful shutdown request for domain g1.'

  - id: pacemaker.container-agent-unfit
    severity: warning
    layer: cluster
    title: The agent for a container lacks its engine, image or check
    pattern: /Docker service is not running or in error state|docker is not installed on this host|, not found within container\.|base image, \S{1,200} could not be found|Cannot make plural clones from the same name/
    hints:
      - Docker service is not running or in error state
      - docker is not installed on this host
      - ', not found within container.'
      - 'base image, '
      - Cannot make plural clones from the same name
    says: the agent for a container lacks its engine, image or check
    symptom: The resource does not start on this host.
    meaning: Docker is not started before Pacemaker, the image is not on this member, or `monitor_cmd` is not in the image. Several copies on one host cannot share a `name`.
    now:
      - '`systemctl enable --now docker`; pull the image on all members, or set `allow_pull=true`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: The same images on all members.
    source: 'resource-agents: heartbeat/docker, podman'
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: ERROR: base image, web:1, could not be found.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: NOTICE: Image (web:1) does not exist locally but will be pulled during start'

  - id: pacemaker.container-check-failed
    severity: warning
    layer: cluster
    title: The check inside a container fails
    pattern: /monitor cmd failed \(rc=|reason(?::|=')waiting on monitor_cmd to pass after start/
    hints: [monitor cmd failed (rc=, waiting on monitor_cmd to pass after start]
    says: the check inside a container fails
    symptom: Pacemaker restarts or moves the container.
    meaning: 'The service in it is not ready or has ended, or the engine is too slow to run the command on a loaded host. rc=126 or 127: `monitor_cmd` cannot be run in it.'
    now:
      - '`podman logs CONTAINER`; `time podman exec CONTAINER true`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Timeouts that hold under load.
    source: 'resource-agents: heartbeat/docker, podman'
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: ERROR: monitor cmd failed (rc=125), output: no such container'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: monitor cmd passed: exit code = 0'
