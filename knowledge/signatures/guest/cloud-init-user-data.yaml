# User data that cloud-init cannot read or run.

signatures:
  - id: guest.user-data-unread
    severity: warning
    layer: service
    title: cloud-init cannot read the user data
    pattern: /Unhandled non-multipart \(text\/x-not-multipart\) userdata|Failed loading yaml blob|Failed at merging in cloud config part|Invalid cloud-config provided|cloud-config failed schema validation/
    hints:
      - Unhandled non-multipart
      - Failed loading yaml blob
      - merging in cloud config part
      - Invalid cloud-config
      - cloud-config failed schema
    says: the user data are not understood
    symptom: Passwords, users and commands of the user data have no effect.
    meaning: '"Non-multipart": the first line is not exactly `#cloud-config` or `#!/bin/sh`, or the text was encoded with base64 twice. Else the YAML is wrong: tabs, indentation, a colon without quotes.'
    now:
      - '`cloud-init schema --config-file FILE`; mend it and make the instance anew'
      - 'With Heat: `user_data_format: RAW`'
    prevent: Check user data before they are used.
    source: 'cloud-init: handlers/__init__.py, util.py, config/schema.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] __init__.py[WARNING]: Unhandled non-multipart (text/x-not-multipart) userdata: ...'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] util.py[WARNING]: Failed loading yaml blob. Invalid format at line 3 column 1'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Attempting to load yaml from string of length 12

  - id: guest.template-variable
    severity: warning
    layer: service
    title: A variable in the user data is not known
    pattern: /Could not render jinja template variables in file/
    hints: [Could not render jinja template variables in file]
    says: a Jinja variable has no value
    symptom: CI_MISSING_JINJA_VAR stands in its place.
    meaning: 'With `## template: jinja` every pair of double braces is filled from the instance data, also those meant for Docker or Ansible.'
    now:
      - '`cloud-init query --all` shows the names; put other braces between `{% raw %}` and `{% endraw %}`'
    prevent: Try it with `cloud-init devel render FILE`.
    source: 'cloud-init: cloudinit/handlers/jinja_template.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Could not render jinja template variables in file 'part-001': 'region'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ## template: jinja'

  - id: guest.script-no-interpreter
    severity: warning
    layer: service
    title: A script for cloud-init has no first line
    pattern: '/Exec format error\. Missing #! in script/'
    hints: ['Exec format error. Missing #! in script']
    says: 'the script lacks its #! line'
    symptom: The script does not run.
    meaning: '`#!/bin/sh` must be the very first bytes. An empty line, an indent from a template or a byte order mark stands before it.'
    now:
      - '`head -c 20 FILE | od -c`; mend it, and make the instance anew'
    prevent: Keep scripts in files of their own.
    source: 'cloud-init: cloudinit/subp.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Reason: Exec format error. Missing #! in script?'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Running command ['/var/lib/cloud/instance/scripts/part-001']

  - id: guest.command-is-mapping
    severity: warning
    layer: service
    title: A command in runcmd is read as a mapping
    pattern: /Failed to shellify|Unable to shellify type/
    hints: [Failed to shellify, Unable to shellify type]
    says: runcmd or bootcmd has an item that is no command
    symptom: None of its commands run.
    meaning: YAML reads a colon with a space behind it as key and value. An empty item, or runcmd without a list, fails too.
    now:
      - Put the whole command in single quotes or behind `- |`; check with `cloud-init schema --config-file FILE`
    prevent: Check user data before it is used.
    source: 'cloud-init: cloudinit/util.py, shellify()'
    matches:
      - "2026-11-21T12:03:04.123456789Z util.py[WARNING]: Failed to shellify [{'echo a': 'b'}] into file /var/lib/cloud/instances/a/scripts/runcmd"
      - "2026-11-21T12:03:04.123456789Z TypeError: Unable to shellify type 'dict'."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z util.py[DEBUG]: Shellified 3 commands.'

  - id: guest.script-failed
    severity: warning
    layer: service
    title: A script of the user data failed
    pattern: '/Failed to run module scripts[-_]user|Runparts: \d{1,3} failures/'
    hints: [Failed to run module scripts, 'Runparts: ']
    says: a script of the user data ended with an error
    symptom: The instance runs, and is not set up.
    meaning: A command of the script or of `runcmd` failed. Often the instance resolves no names (the subnet has no DNS server) or has no way out; or the script has line ends of Windows.
    now:
      - 'In the instance: /var/log/cloud-init-output.log, above this line'
      - '`openstack subnet set --dns-nameserver ADDRESS SUBNET`'
    prevent: Try the script by hand in an instance.
    source: 'cloud-init: config/cc_scripts_user.py, subp.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] cc_scripts_user.py[WARNING]: Failed to run module scripts-user (scripts in /var/lib/cloud/instance/scripts)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Running module scripts-user

  - id: guest.early-command-failed
    severity: warning
    layer: service
    title: A command in bootcmd fails
    pattern: /Failed to run bootcmd module/
    hints: [Failed to run bootcmd module]
    says: bootcmd ends with an error
    symptom: cloud-init reports an error at each boot.
    meaning: bootcmd runs early and at every boot, before files are written and users and packages exist.
    now:
      - /var/log/cloud-init-output.log has its output; move what is for the first boot to runcmd
    prevent: Write commands there so that they can run twice.
    source: 'cloud-init: cloudinit/config/cc_bootcmd.py'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z util.py[WARNING]: Failed to run bootcmd module bootcmd'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z handlers.py[DEBUG]: config-bootcmd ran successfully'

  - id: guest.packages-failed
    severity: warning
    layer: service
    title: cloud-init cannot install packages
    pattern: '/\[WARNING\]: Failed to install packages|\[WARNING\]: Package update failed|Failed to install the following packages: /'
    hints:
      - '[WARNING]: Failed to install packages'
      - '[WARNING]: Package update failed'
      - 'Failed to install the following packages:'
    says: packages are not installed at the first boot
    symptom: The instance is up without its software.
    meaning: The instance resolves no names or has no way out. Or a package has another name, the lists are old, or another apt holds the lock.
    now:
      - /var/log/cloud-init-output.log in the instance has the words of apt or dnf
      - '`openstack subnet set --dns-nameserver ADDRESS SUBNET`; check router and proxy; add `package_update: true`'
      - 'Names resolve and downloads hang: the MTU of the network is too large for its tunnel. Try `ping -M do -s 1400 MIRROR`'
    prevent: Put what every instance needs into the image.
    source: 'cloud-init: cloudinit/config/cc_package_update_upgrade_install.py, cloudinit/distros/__init__.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z util.py[WARNING]: Failed to install packages: ['nginx']"
      - '2026-11-21T12:03:04.123456789Z util.py[WARNING]: Package update failed'
      - "2026-11-21T12:03:04.123456789Z Failed to install the following packages: {'nginx'}."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z util.py[DEBUG]: apt-update took 3.1 seconds'

  - id: guest.owner-not-yet
    severity: warning
    layer: service
    title: cloud-init writes a file for a user who is not there yet
    pattern: '/Unknown user or group: "getpwnam\(\)/'
    hints: ['Unknown user or group: "getpwnam()']
    says: the owner of a file does not exist
    symptom: The file belongs to root, and later files are not written.
    meaning: write_files runs before users are made and packages installed.
    now:
      - 'Add `defer: true` to that file (cloud-init 21.4 and later), or leave out `owner` and use chown in runcmd'
    prevent: Defer all files in home directories.
    source: 'cloud-init: cloudinit/util.py, chownbyname()'
    matches:
      - '2026-11-21T12:03:04.123456789Z OSError: Unknown user or group: "getpwnam(): name not found: ''deploy''"'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z util.py[DEBUG]: Changing the ownership of /etc/motd to 0:0'
