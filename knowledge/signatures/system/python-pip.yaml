# Installing Python packages with pip.

signatures:
  - id: python.download-failed
    severity: warning
    layer: service
    title: pip cannot download a package
    pattern: '/host=''(?:files\.pythonhosted\.org|pypi\.(?:python\.)?org)'', port=443\): (?:Read timed out|Max retries)|THESE PACKAGES DO NOT MATCH THE HASHES/'
    hints: ["pythonhosted.org', port", "pypi.org', port", "pypi.python.org', port", DO NOT MATCH THE HASHES]
    says: pip cannot download a package
    symptom: An installation or stack.sh stops.
    meaning: The connection is slow or needs a proxy, or a broken download lies in the cache.
    now:
      - 'In /etc/pip.conf under `[global]`: `timeout = 120`, and `index-url` of a near mirror or `proxy`; `pip cache purge`'
    prevent: Use a mirror for repeated installations.
    source: 'urllib3: connectionpool.py, exceptions.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] pip._vendor.urllib3.exceptions.ReadTimeoutError: HTTPSConnectionPool(host='files.pythonhosted.org', port=443): Read timed out."
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: THESE PACKAGES DO NOT MATCH THE HASHES FROM THE REQUIREMENTS FILE.'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] error: can't find Rust compiler"

  - id: python.no-fitting-version
    severity: warning
    layer: host
    title: pip finds no version that fits
    pattern: '/(?:Could not find a version that satisfies the requirement|No matching distribution found for) (?<name>\S{1,80})|ResolutionImpossible: for help|requires a different Python: /'
    hints:
      - version that satisfies the requirement
      - No matching distribution found
      - ResolutionImpossible
      - requires a different Python
    says: pip finds nothing that fits {name}
    symptom: The installation stops here.
    meaning: 'The Python of this host is too old (or too new) for the version that is asked for, or upper-constraints.txt is of another branch than the code. With "from versions: none" pip may not reach its index at all.'
    now:
      - '`python3 -V`; take the same branch of the deployer, of the services and of requirements, on a distribution that this branch supports'
      - '"none": `pip config list`, proxy and DNS of the host'
    prevent: One release for code, constraints and distribution.
    source: https://github.com/pypa/packaging-problems/issues/380; https://github.com/stackhpc/kayobe-original/issues/128
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR: No matching distribution found for oslo.log===6.1.2'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Requirement already satisfied: oslo.log===6.1.2'

  - id: python.requirement-unmet
    severity: warning
    layer: service
    title: pip finds a package in a version that another does not accept
    pattern: /requires (?<wanted>[\w.-]{1,80}[<>=!]=?[\d.]{1,20}), but you have/
    hints: [', but you have']
    says: a Python package requires {wanted}, and another version is installed
    symptom: pip goes on. The package that asks for it may fail when it is next started.
    meaning: Packages of different releases are mixed, or pip has installed over those of the distribution.
    now:
      - '`pip check` lists all such pairs; `pip list -v` shows where each package lies'
      - In a virtual environment install again with `-c upper-constraints.txt` of the release. Beside packages of the distribution, remove what pip put below /usr/local
    prevent: Use pip only in virtual environments.
    source: 'pip: commands/install.py, commands/check.py'
    matches:
      - 'Nov 21 12:03:04 ctl1 sh[7]: oslo-config 9.0.0 requires PyYAML>=5.1, but you have pyyaml 3.13 which is incompatible.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sh[7]: Requirement already satisfied: PyYAML>=5.1'

  - id: python.owned-by-distribution
    severity: warning
    layer: host
    title: pip will not touch what the distribution installed
    pattern: '/Cannot uninstall ''?(?<name>[\w.-]{1,60}?)''?(?:\. It is a distutils| [\d.]{1,20},? RECORD file not found)|Detected a distutils installed project|(?:^|error: )(?:externally-managed-environment|uninstall-no-record-file|uninstall-distutils-installed-package)|not created successfully because ensurepip is not/'
    hints:
      - because ensurepip is not
      - 'Cannot uninstall '
      - a distutils installed project
      - externally-managed-environment
      - uninstall-no-record
      - uninstall-distutils
    says: pip may not replace a package of the distribution ({name})
    symptom: The installation stops here.
    meaning: pip runs in the Python of the system. It cannot remove a package that came from apt or dnf; Debian 12 and Ubuntu 24.04 let it install nothing there. Environments need the package python3-venv there ("ensurepip").
    now:
      - 'Use an environment: `python3 -m venv DIR; . DIR/bin/activate`, and pip there; or take python3-NAME from the distribution'
      - 'It has to be the system (old DevStack, Kolla): `pip install --ignore-installed NAME`, or remove python3-NAME; then repeat'
    prevent: No pip as root outside an environment.
    source: https://github.com/openstack/kolla-ansible/pull/17; https://github.com/geerlingguy/ansible-role-pip/issues/66; https://github.com/pypa/get-pip/issues/226
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: The virtual environment was not created successfully because ensurepip is not'
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR: Cannot uninstall 'PyYAML'. It is a distutils installed project and thus we cannot accurately determine which files belong to it"
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR: Cannot uninstall urllib3 2.0.7, RECORD file not found. Hint: The package was installed by debian.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: error: externally-managed-environment'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Attempting uninstall: PyYAML'

  - id: python.cannot-compile
    severity: warning
    layer: host
    title: pip has to compile a package and lacks the means
    pattern: '/error: (?<header>(?:Python|ffi|lber|pcre|openssl\/\w{1,20}|libxml\/\w{1,20})\.h): No such file|you need a C compiler|(?:^command|error: command|unable to execute) ''[\w/-]{0,40}gcc''(?: failed|: No such)|Failed building wheel for (?<name>[\w.-]{1,60})|pg_config executable not found|Package ''?(?:libvirt|dbus-1|libsystemd)''? was not found in the pkg-config/'
    hints:
      - pg_config executable not found
      - was not found in the pkg-config
      - '.h: No such file'
      - need a C compiler
      - gcc' failed
      - "gcc': No such"
      - Failed building wheel for
    says: 'pip cannot build a package: {name}{header}'
    symptom: The installation stops here.
    meaning: No ready wheel fits this Python, and the compiler or header files are missing. Python.h is in python3-dev (python3-devel). pg_config is in libpq-dev; libvirt-python needs libvirt-dev.
    now:
      - '`apt install gcc pkg-config python3-dev libffi-dev libssl-dev`; `dnf install gcc python3-devel libffi-devel openssl-devel`'
      - dbus-python also needs libdbus-1-dev and libglib2.0-dev; for others the first error names the missing header
      - '`pip install -U pip`: an old one does not see newer wheels'
      - 'The headers are there and the C code has errors: the pinned version is too old for this Python; take the Python that the release supports'
    prevent: Install the build packages of the guide first.
    source: https://github.com/trailofbits/algo/issues/883; https://github.com/ASCOMInitiative/alpyca/issues/15
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Package libvirt was not found in the pkg-config search path.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: psutil/_psutil_common.c:9:10: fatal error: Python.h: No such file or directory'
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR: Failed building wheel for dbus-python'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Building wheel for netifaces (setup.py): started'

  - id: python.needs-rust
    severity: warning
    layer: service
    title: pip builds cryptography or bcrypt from source
    pattern: /can't find Rust compiler/
    hints: [can't find Rust compiler]
    says: pip builds cryptography or bcrypt from source
    symptom: An installation stops.
    meaning: This pip is too old to take the ready-made packages.
    now:
      - 'In the virtual environment: `pip install -U pip`; then try again'
    prevent: Upgrade pip first in each new environment.
    source: 'setuptools-rust: setuptools_rust/command.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] error: can't find Rust compiler"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Expecting a token provided via either --os-token or env[OS_SERVICE_TOKEN]

  - id: python.tools-too-new
    severity: warning
    layer: service
    title: pip or setuptools does not fit an old package
    pattern: '/use_2to3 is invalid|AttributeError: cython_sources|installation from path or url cannot be constrained|Invalid environment marker: |cannot import name ''?main''?$|No module named ''?setuptools_rust|sys\.stderr\.write\(f"ERROR: \{exc\}"\)/'
    hints:
      - use_2to3 is invalid
      - cython_sources
      - cannot be constrained
      - Invalid environment marker
      - import name main
      - import name 'main'
      - setuptools_rust
      - 'f"ERROR: {exc}"'
    says: pip cannot build or install a package
    symptom: The installation stops in pip.
    meaning: 'use_2to3: gone with setuptools 58. cython_sources: PyYAML 5.4 under Cython 3. "environment marker", setuptools_rust: pip and setuptools are too old. "name main", f"ERROR": pip was upgraded over that of the system, or beyond Python 2.7. "constrained": a package from git is pinned in upper-constraints.txt too.'
    now:
      - 'use_2to3: `pip install "setuptools<58"`. cython_sources: `pip install "PyYAML>=6.0.1"`. Both in a virtual environment'
      - '"environment marker", setuptools_rust: `pip install -U pip setuptools` there'
      - '"name main", f"ERROR": use `python3 -m pip`; Python 2.7 needs `pip<21`'
      - '"constrained": take its line out of your copy of upper-constraints.txt'
    prevent: Use a release that is made for this distribution.
    source: messages of pip and setuptools, as quoted in public notes
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: error in anyjson setup command: use_2to3 is invalid.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: AttributeError: cython_sources'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Successfully installed setuptools-57.5.0'

  - id: python.version-unknown
    severity: warning
    layer: host
    title: A package of OpenStack cannot tell its own version
    pattern: /Versioning for this project requires either an sdist|detected dubious ownership in repository/
    hints: [Versioning for this project requires, detected dubious ownership]
    says: pbr or git cannot read the version of a source tree
    symptom: The installation stops here.
    meaning: pbr reads the version from git or PKG-INFO. An archive from GitHub has neither; or git is missing, or refuses a directory of another user.
    now:
      - Install from `git clone` or from the release on PyPI; or `export PBR_VERSION=X.Y.Z`
      - '"dubious ownership": `git config --system --add safe.directory DIR`'
    prevent: Install from releases or clones, as the owner of the directory.
    source: https://github.com/gnocchixyz/gnocchi/issues/157; https://github.com/unofficial-memsource/memsource-cli-client/issues/4
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Exception: Versioning for this project requires either an sdist tarball, or access to an upstream git repository.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Versioning is enabled for this container'
