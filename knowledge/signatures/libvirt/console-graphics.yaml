# VNC, SPICE, 3D and sound of libvirt guests.

signatures:
  - id: libvirt.console-on-loopback
    severity: info
    layer: service
    title: The display of a guest listens on its own host only
    pattern: /<graphics type='(?:vnc|spice)' [^>]{0,120}listen='127\.0\.0\.1'/
    hints: [listen='127.0.0.1']
    vague: true
    says: the display of a guest listens on 127.0.0.1
    symptom: None on this host or over ssh. A viewer or console proxy on another host is refused.
    meaning: That is the default. With Nova, `[vnc] server_listen` is not set on this compute host; newer releases ignore the old names `vncserver_listen` and `vncserver_proxyclient_address`.
    now:
      - 'Nova: set `server_listen` and `server_proxyclient_address` to the address in the management network; restart nova-compute, hard reboot the instance'
      - 'Without Nova: connect with qemu+ssh. A display on another address is open to all who reach it'
    prevent: Read the upgrade notes for removed options.
    source: 'nova: nova/conf/vnc.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z <graphics type='vnc' port='5901' autoport='yes' listen='127.0.0.1'>
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <graphics type='vnc' port='5901' autoport='yes' listen='0.0.0.0'>

  - id: libvirt.console-address
    severity: warning
    layer: service
    title: The address for consoles cannot be used on this host
    pattern: /(?:VNC|vnc|SPICE|spice).{0,80}(?:Failed to bind socket|failed to initialize).{0,40}(?:Cannot assign requested address|Address not available)|-vnc [^\n]{1,200}address resolution failed for/
    hints: [Failed to bind socket, failed to initialize, address resolution failed for]
    says: 'QEMU cannot open the console: its address is not on this host, or does not resolve'
    symptom: Instances do not start here, or cannot be moved here.
    meaning: The listen address in the XML of the guest or in qemu.conf (with Nova `server_listen`, often by `my_ip`) is that of another host or a name that does not resolve. A guest that is moved brings the address of its old host.
    now:
      - '`[vnc] server_listen = 0.0.0.0` (or the own address) and `server_proxyclient_address` = the own one in nova.conf; restart nova-compute'
    prevent: '`server_listen = 0.0.0.0` on all hosts between which instances move, with a firewall before it.'
    source: 'nova.conf: vnc.server_listen; QEMU: ui/vnc.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] process exited while connecting to monitor: Failed to start VNC server: Failed to bind socket: Cannot assign requested address'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] qemu-system-x86_64: -vnc ctl:0: address resolution failed for ctl:5900: Name or service not known'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] VNC server running on 0.0.0.0:5900

  - id: libvirt.console-of-another-host
    severity: warning
    layer: service
    title: The console of an instance wants an address of another host
    pattern: '/inet_listen_opts: bind\(ipv[46],(?<address>[\d.a-f:]+),59\d\d\): Cannot assign requested address/'
    hints: ['inet_listen_opts: bind']
    says: 'the console of an instance cannot listen on {address}: that is another host'
    symptom: Live migration fails, or an instance does not start after it was moved.
    meaning: 'The instance brings the address for its console along: that of the host that it came from.'
    now:
      - Write `server_listen = 0.0.0.0` in [vnc] of nova.conf (before Ocata `vncserver_listen` in [DEFAULT]) on all compute hosts
      - Restart nova-compute, and once each instance that is to be moved (`openstack server reboot --hard`)
    prevent: The same server_listen on all hosts, with a firewall before ports 5900 to 5999.
    source: 'nova manual: Configure live migrations (VNC); QEMU util/qemu-sockets.c'
    audit: [OS73]
    matches:
      - '2026-11-21T12:03:04.123456789Z inet_listen_opts: bind(ipv4,10.0.0.15,5900): Cannot assign requested address'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z inet_listen_opts: bind(ipv4,10.0.0.15,5900): Address already in use'

  - id: libvirt.console-port
    severity: warning
    layer: service
    title: No port is free for the console of a guest
    pattern: /Failed to reserve port (?<port>\d{1,5})|Unable to find an unused port in range '(?<range>\w{1,20})'/
    hints: [Failed to reserve port, find an unused port in range]
    says: libvirt gets no port {port}{range}
    symptom: The guest does not start or migrate.
    meaning: Two guests name the same fixed port, another program holds it, or the range is used up.
    now:
      - "`ss -ltnp | grep :59`; `autoport='yes'` with `virsh edit NAME`"
      - 'The ranges: `remote_display_port_min` and `migration_port_min`, with their `_max`, in qemu.conf'
    prevent: Let libvirt choose the ports.
    source: 'libvirt 11.3: the texts in its library'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] internal error: Failed to reserve port 5901'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Reserved port 5901

  - id: libvirt.display-port-taken
    severity: warning
    layer: service
    title: The VNC display of QEMU is taken
    pattern: '/Failed to find an available port: Address already in use/'
    hints: ['Failed to find an available port: Address already in use']
    says: no port for VNC is free
    symptom: QEMU ends at its start.
    meaning: Another QEMU or a desktop has this display. Display N is port 5900 + N.
    now:
      - "`ss -ltnp`; take another number, or `-vnc 127.0.0.1:0,to=99`; in libvirt `autoport='yes'`"
    prevent: Let the port be chosen.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -vnc :0: Failed to find an available port: Address already in use'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z VNC server running on 127.0.0.1:5900

  - id: libvirt.vnc-number
    severity: warning
    layer: service
    title: -vnc takes the number of a display
    pattern: '/-vnc \S{1,200}: (?:no vnc port specified|port \d{1,9} out of range)/'
    hints: [no vnc port specified, ' out of range']
    says: -vnc takes the number of a display
    symptom: The guest does not start.
    meaning: The form is `ADDRESS:DISPLAY`, and QEMU adds 5900 to get the port.
    now:
      - '`-vnc 127.0.0.1:0`, and connect to port 5900'
    prevent: Count displays from 0.
    source: 'qemu: ui/vnc.c; seen with QEMU 10.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -vnc 5900: no vnc port specified'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -vnc 127.0.0.1:70000: port 70000 out of range'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z port 70000 out of range

  - id: libvirt.keymap-unknown
    severity: warning
    layer: service
    title: QEMU does not know the keyboard layout
    pattern: "/[Cc]ould not read keymap file: '(?<name>[^']{0,60})'/"
    hints: [ould not read keymap file]
    says: there is no keymap {name}
    symptom: No instance starts on this host.
    meaning: '`keymap` in `[vnc]` or `[spice]` is misspelt: the names are like `en-us` and `de`.'
    now:
      - Remove the option, or take a name from /usr/share/qemu/keymaps; restart nova-compute
    prevent: Set the layout in the guest.
    source: run with libvirt 11.3 and QEMU 10
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-system-x86_64: -vnc 0.0.0.0:0: could not read keymap file: 'en_us'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] keymap en-us

  - id: libvirt.spice-left-over
    severity: warning
    layer: service
    title: A guest has devices of SPICE and no SPICE
    pattern: /chardev '(?<device>spice\w{1,8})' not supported without spice graphics|'(?<other>spice\w{1,8})' is not a valid char driver|Spice audio is not supported without spice graphics/
    hints: [Spice audio is not, without spice graphics, is not a valid char driver]
    says: the device {device}{other} needs SPICE
    symptom: The guest does not start after an upgrade, or after a change to VNC.
    meaning: A channel, the audio or a USB redirection of SPICE is left in its XML. Newer libvirt refuses that, and QEMU of RHEL 9 has no SPICE.
    now:
      - '`virsh edit NAME`: remove each `channel` and `redirdev` of the type spicevmc'
      - 'With Nova: `[spice] enabled = false`, then `openstack server reboot --hard ID`'
    prevent: Change to VNC before the upgrade.
    source: https://github.com/ocaml/infrastructure/issues/127
    matches:
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: Spice audio is not supported without spice graphics'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] error: unsupported configuration: chardev 'spicevmc' not supported without spice graphics"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] spice graphics are enabled

  - id: libvirt.display-refused
    severity: warning
    layer: service
    title: The display of a guest is described wrongly
    pattern: /must match 'address' attribute of first listen element|vnc port must be in range|characters long, only 8 permitted|TLS is disabled in qemu\.conf/
    hints:
      - must match 'address' attribute of first listen element
      - vnc port must be in range
      - characters long, only 8 permitted
      - TLS is disabled in qemu.conf
    says: the settings of VNC or SPICE are refused
    symptom: The guest is not defined or does not start.
    meaning: The address stands twice, in `listen=` and in `<listen>`, and only one was changed. Or the port is a display number, the VNC password has over 8 characters, or a TLS port is asked for without `spice_tls`.
    now:
      - Change both addresses alike; write `autoport='yes'` or a port from 5900; shorten the password
      - 'SPICE: remove tlsPort and secure channels, or set `spice_tls = 1` with certificates in qemu.conf'
    prevent: Reach displays through ssh and leave these settings alone.
    source: the messages of libvirt 11.3
    matches:
      - 2026-11-21T12:03:04.123456789Z graphics 'listen' attribute '0.0.0.0' must match 'address' attribute of first listen element
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: vnc port must be in range [5900,65535]'
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: VNC password is 12 characters long, only 8 permitted'
      - 2026-11-21T12:03:04.123456789Z Auto allocation of spice TLS port requested but spice TLS is disabled in qemu.conf
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <graphics type='vnc' port='-1' autoport='yes'/>

  - id: libvirt.no-display
    severity: warning
    layer: service
    title: QEMU cannot open a window
    pattern: /gtk initialization failed|Could not initialize SDL\(|Display '\w{1,20}' is not available/
    hints: [gtk initialization failed, Could not initialize SDL(, Display 'gtk', Display 'sdl']
    says: QEMU has no display to open
    symptom: QEMU ends, or runs without a window.
    meaning: There is no desktop in this session (ssh, sudo, a container), or the package for windows is not installed.
    now:
      - 'Without a desktop: `-nographic`, or `-display none -vnc 127.0.0.1:0` and a viewer'
      - 'With one: install qemu-system-gui, and run it as the user of the desktop'
    prevent: Name the display in scripts.
    source: the messages in the packages of Debian 12
    matches:
      - 2026-11-21T12:03:04.123456789Z gtk initialization failed
      - 2026-11-21T12:03:04.123456789Z Could not initialize SDL(No available video device) - exiting
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Display 'gtk' is not available. Perhaps you want to install qemu-system-gui package?"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -display none

  - id: libvirt.viewer-cannot
    severity: warning
    layer: service
    title: virt-manager cannot show the display of a guest
    pattern: /Error opening S(?:PICE|pice) console|Guest is on a remote host\S{1,200} but is only configured to allow local file descriptor|Guest is on a remote host with transport/
    hints:
      - Error opening SPICE console
      - Error opening Spice console
      - but is only configured to allow local file descriptor
      - Guest is on a remote host with transport
    says: the display cannot be opened from here
    symptom: The window of the guest shows an error.
    meaning: The library for SPICE is not installed on the desktop. Or the display listens nowhere, or only on its own host while the connection is not ssh.
    now:
      - 'Install gir1.2-spiceclientgtk-3.0 (Fedora: spice-gtk3) and start virt-manager anew'
      - Set the listen type of the display to address, switch OpenGL off, and connect with qemu+ssh
    prevent: Use qemu+ssh for other hosts.
    source: 'virt-manager: virtManager/details/console.py; virt-manager: virtManager/details/sshtunnels.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Error opening Spice console, SpiceClientGtk missing
      - '2026-11-21T12:03:04.123456789Z Error opening SPICE console: Namespace SpiceClientGtk not available'
      - 2026-11-21T12:03:04.123456789Z Guest is on a remote host, but is only configured to allow local file descriptor connections.
      - 2026-11-21T12:03:04.123456789Z Guest is on a remote host with transport 'tcp' but is only configured to listen locally.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Connecting to graphical console for guest

  - id: libvirt.no-render-node
    severity: warning
    layer: service
    title: 3D is switched on for a guest, and the host cannot draw it
    pattern: '/No DRM render nodes available|egl: render node init failed/'
    hints: [No DRM render nodes available, 'egl: render node init failed']
    says: QEMU has no render node for OpenGL
    symptom: The guest does not start.
    meaning: The host has no graphics card with a Mesa driver, or the user of QEMU may not open /dev/dri/renderD128.
    now:
      - Switch off `<gl enable='yes'/>` and `accel3d`; or name the node with `rendernode=` and put that user into the group render
    prevent: Leave OpenGL off on servers.
    source: the messages of libvirt 11.3; the messages in the packages of Debian 12
    matches:
      - '2026-11-21T12:03:04.123456789Z error: No DRM render nodes available'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: egl: render node init failed'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z [drm] Initialized virtio_gpu

  - id: libvirt.no-sound
    severity: warning
    layer: service
    title: QEMU does not reach the sound system
    pattern: /Could not init `[^']{1,200}' audio driver|Unknown audio driver `/
    hints: [Could not init `, Unknown audio driver `]
    says: the audio driver does not start
    symptom: The guest has no sound, or does not start.
    meaning: QEMU runs as another user than the desktop and does not find its PulseAudio or PipeWire. Or the driver is in a package that is not installed.
    now:
      - Use the sound of SPICE, or `<audio id='1' type='none'/>` when none is needed; by hand `-audiodev help`
    prevent: Give servers no sound card.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z audio: Could not init `pa' audio driver"
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Unknown audio driver `pa'."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Available audio drivers:'

  - id: libvirt.no-opengl
    severity: warning
    layer: service
    title: QEMU cannot use OpenGL
    pattern: '/Failed to initialize EGL render node|egl: (?:eglInitialize failed|no drm render node available)|OpenGL support is disabled/'
    hints: [EGL render node, 'egl: ', OpenGL support is disabled]
    says: 3D acceleration cannot be set up
    symptom: The guest does not start.
    meaning: 'The user of QEMU cannot use a render node (/dev/dri/renderD*), or the driver of the card does not work for it, often that of NVIDIA. "Disabled": this QEMU is built without OpenGL.'
    now:
      - Switch off OpenGL of the display and 3D acceleration of the video device, or name the `rendernode` of another card
    prevent: Leave 3D off on servers.
    source: 'qemu: ui/egl-helpers.c, ui/spice-core.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Failed to initialize EGL render node for SPICE GL'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -display egl-headless'
