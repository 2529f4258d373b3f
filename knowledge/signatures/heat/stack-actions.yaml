# Stack actions of Heat that fail, hang or wait for a signal from a server.

signatures:
  - id: heat.stack-exists
    severity: info
    layer: service
    title: A stack of this name exists
    pattern: /The Stack \((?<name>[^\s"',)]{1,160})\) already exists/
    hints: [) already exists]
    says: a stack of this name exists
    symptom: '`stack create` ends with 409.'
    meaning: A failed stack keeps its name too.
    now:
      - Take another name; or `openstack stack update -t TEMPLATE NAME`, first with `--dry-run`, since an update can replace servers
      - destructive: <<risk.deletion>>
        do: '`openstack stack delete NAME` deletes all its servers and volumes'
    prevent: Remove failed stacks.
    source: 'heat: heat/common/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The Stack (web) already exists.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Cannot define the following properties at the same time: security_groups, networks/port.'

  - id: heat.stack-locked
    severity: warning
    layer: service
    title: A stack is held by an action that has not ended
    pattern: /Stack (?<stack>\S+) already has an action \(\w+\) in progress|Engine went down during stack [A-Z]+/
    hints: [already has an action (, Engine went down during stack]
    says: stack {stack} is in the middle of an action
    symptom: Updating or deleting is refused, or the stack failed by itself.
    meaning: The earlier action still waits for a resource; or heat-engine was restarted or killed for memory in the middle of it.
    now:
      - '`openstack stack resource list -n 5 STACK | grep PROGRESS`; `openstack orchestration service list`'
      - destructive: <<risk.deletion>>
        do: '`openstack stack cancel STACK` rolls an update back, and so deletes what it has made; a creation needs `--no-rollback`'
      - destructive: <<risk.deletion>>
        do: 'After a failure `openstack stack update --existing STACK`, first with `--dry-run`: it can replace failed resources, and their data is lost'
      - 'Last resort, it can damage the stack: back up the database, stop all heat-engine, then `heat-manage reset_stack_status STACK_ID`'
    prevent: Restart heat-engine when no stack is in progress.
    source: 'heat: heat/common/exception.py, heat/engine/service.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Stack web already has an action (UPDATE) in progress.'
      - '2026-11-21 12:03:04.123 7 INFO heat.engine.stack [req-1 - - - - -] Stack UPDATE FAILED (web): Engine went down during stack UPDATE'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 INFO heat.engine.stack [req-1 - - - - -] Stack UPDATE IN_PROGRESS (web): Stack UPDATE started'

  - id: heat.stack-busy
    severity: info
    layer: service
    title: A stack is busy or has failed
    pattern: /\) in progress or failed state/
    hints: [) in progress or failed state]
    says: a stack is busy or has failed
    symptom: A snapshot or another action is refused.
    meaning: It needs a stack whose last action is complete.
    now:
      - '`openstack stack failures list STACK`; mend that'
      - destructive: <<risk.deletion>>
        do: '`openstack stack update --existing STACK` replaces failed resources, and their data is lost: look with `--dry-run` first'
    prevent: Use `--wait` in scripts.
    source: 'heat: heat/common/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Stack web has an action (UPDATE) in progress or failed state.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Specified output key ip not found.'

  - id: heat.update-refused
    severity: info
    layer: service
    title: A stack cannot be updated in this way
    pattern: /parameters are immutable and may not be updated|Updating a stack when it is|PATCH update to non-COMPLETE stack|Cancelling update when stack is/
    hints:
      - parameters are immutable and may not be updated
      - Updating a stack when it is
      - PATCH update to non-COMPLETE stack
      - Cancelling update when stack is
    says: a stack cannot be updated in this way
    symptom: The update is refused; nothing has changed.
    meaning: The parameter is `immutable`, or the stack is suspended, being deleted or not complete.
    now:
      - '`openstack stack show STACK`; `openstack stack resume STACK`; give the old value, or the whole template in place of `--existing`'
    prevent: Use `openstack stack update --dry-run`.
    source: 'heat: heat/common/exception.py; heat: heat/engine/service.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The following parameters are immutable and may not be updated: size'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Updating a stack when it is suspended is not supported.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cannot get stack domain user token, no stack domain id configured, please fix your heat.conf

  - id: heat.stack-timed-out
    severity: warning
    layer: service
    title: A stack takes longer than it may
    pattern: '/stack_status_reason {0,40}\| (?:Create t|Update t|T)imed out|(?:^|: |\] )(?:Create|Update|Delete) timed out$|(?:CREATE|UPDATE) aborted \(Task /'
    hints: [stack_status_reason, Create timed out, Update timed out, Delete timed out, ' aborted (Task ']
    says: a stack takes longer than it may
    symptom: It fails after an hour, or after its `--timeout`.
    meaning: 'One resource never finished. Mostly it is a deployment or wait condition whose server has no agent, no `user_data_format: SOFTWARE_CONFIG`, or no route or DNS to Heat and Keystone. With Magnum the master often cannot pull its images.'
    now:
      - '`openstack stack resource list -n 5 STACK | grep -v COMPLETE`; `openstack console log show SERVER`'
      - 'In the server: /var/log/cloud-init-output.log, `journalctl -u os-collect-config`; `curl` the public endpoints of Heat and Keystone'
      - 'heat.conf: `heat_metadata_server_url` and `heat_waitcondition_server_url` must name an address that instances reach, not `controller` or 127.0.0.1'
      - 'If it is only slow: a larger `--timeout`, in minutes'
    prevent: Make the public endpoints reachable from instances.
    source: 'heat: heat/engine/stack.py, check_resource.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Create timed out
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] stack_status_reason | Timed out
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] cfn-signal: command not found'

  - id: heat.resource-failed
    severity: warning
    layer: service
    title: A part of a stack failed in another service
    pattern: '/ResourceInError: (?:resources\.(?<resource>[\w.]+): )?Went to status (?:ERROR|error) due to "(?<why>[^"]{1,160})|Resource failed - (?<state>Unknown status \w{1,30}) due to|Resource DELETE failed: Error: resources\.[\w.]{1,120}: (?<busy>Volume in use)/'
    hints:
      - Resource failed - Unknown status
      - Volume in use
      - Went to status error
      - Went to status ERROR due to
    vague: true
    says: 'a resource of a stack ({resource}) failed: {why}{state}{busy}'
    symptom: The stack ends in CREATE_FAILED.
    meaning: 'Heat only repeats what Nova, Cinder or Neutron said. "Unknown" of a volume: Cinder has no back end that is up and has room. "Volume in use": it is attached outside of the stack; detach it and delete again.'
    now:
      - '`openstack stack failures list STACK`; `openstack server show ID -c fault`; the log of that service'
    prevent: Nothing.
    source: 'heat: heat/engine/resource.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Resource DELETE failed: Error: resources.vol: Volume in use'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ResourceUnknownStatus: resources.server: Resource failed - Unknown status SHUTOFF due to "Unknown"'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ResourceInError: resources.data: Went to status error due to "Unknown"'
      - '2026-11-21 12:03:04.123 4711 ERROR heat.engine.resource [req-0f0f1e1e admin] ResourceInError: Went to status ERROR due to "Message: No valid host"'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO heat.engine.resource [req-0f0f1e1e admin] creating Server "one"

  - id: heat.output-unknown
    severity: info
    layer: service
    title: A stack has no such output
    pattern: /Specified output key (?<name>[^\s"',)]{1,160}) not found/
    hints: ['Specified output key ']
    says: a stack has no such output
    symptom: The value cannot be shown, or a parent stack fails.
    meaning: The name is not under `outputs` of this template; those of a nested template are not passed up by themselves.
    now:
      - '`openstack stack output list STACK`; add the output, and update the stack'
    prevent: Name outputs as their users expect them.
    source: 'heat: heat/engine/resources/stack_resource.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Specified output key ip not found.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Resource web's property user_data_format should be set to SOFTWARE_CONFIG since there are software deployments on it.

  - id: heat.no-signal
    severity: warning
    layer: service
    title: A stack waited in vain for a signal from its instance
    pattern: '/WaitConditionTimeout: (?:resources[\w.[\]-]{0,200}: )?\d+ of \d+ received|Timed out \(\d+ of \d+ received/'
    hints: [WaitConditionTimeout, Timed out (]
    says: a wait condition got no signal in time
    symptom: The stack, or a cluster of Magnum, fails after a long wait; its instances run.
    meaning: The instance cannot reach the public endpoint of Heat (no route, no DNS, a name that only the controllers know, a certificate that it does not trust); or its script failed before it signalled.
    now:
      - '`openstack console log show SERVER`; in the instance /var/log/cloud-init-output.log'
      - From the instance `curl` the URL of `openstack endpoint list --service orchestration --interface public`, and that of cloudformation
    prevent: Public endpoints that instances reach; scripts that signal failure too.
    source: 'heat: heat/engine/resources/wait_condition.py, openstack/heat/wait_condition.py'
    matches:
      - '2026-11-21 12:03:04.123 7 INFO heat.engine.stack [req-1 - - - - -] Stack CREATE FAILED (web): Resource CREATE failed: WaitConditionTimeout: resources.wait: 0 of 1 received'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 INFO heat.engine.stack [req-1 - - - - -] Stack CREATE COMPLETE (web): Stack CREATE completed successfully'

  - id: heat.handle-wrong
    severity: warning
    layer: service
    title: A wait condition has no handle
    pattern: /is not a valid wait condition handle|is not a valid SwiftSignalHandle|requires a reference to the configuration not just the name/
    hints:
      - is not a valid wait condition handle
      - is not a valid SwiftSignalHandle
      - requires a reference to the configuration not just the name
    says: a wait condition has no handle
    symptom: The stack fails.
    meaning: The name of the resource was written as a text.
    now:
      - '`handle: {get_resource: NAME}`, with NAME an OS::Heat::WaitConditionHandle'
    prevent: Name resources of a template by get_resource.
    source: 'heat: heat/engine/resources/openstack/heat/wait_condition.py; heat: heat/engine/resources/openstack/heat/swiftsignal.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: wait_handle is not a valid wait condition handle.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Resource CREATE failed: WaitConditionFailure: resources.wait: install failed'

  - id: heat.signal-failed
    severity: warning
    layer: service
    title: An instance tells Heat that its script failed
    pattern: /WaitConditionFailure:/
    hints: ['WaitConditionFailure:']
    says: an instance tells Heat that its script failed
    symptom: The stack fails.
    meaning: The signal arrived, with the status FAILURE. The reason is in the instance.
    now:
      - '`openstack console log show SERVER`; in it /var/log/cloud-init-output.log. Create the stack without rollback to keep it'
    prevent: Let the script send its reason along.
    source: 'heat: heat/engine/resources/wait_condition.py'
    vague: true
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Resource CREATE failed: WaitConditionFailure: resources.wait: install failed'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Security groups cannot be assigned the name "default".

  - id: heat.script-failed
    vague: true
    severity: warning
    layer: service
    title: A script that Heat ran in a server has failed
    pattern: '/Deployment exited with non-zero status code: (?<code>-?\d+)/'
    hints: [Deployment exited with non-zero]
    says: a software deployment ended with status {code}
    symptom: The stack fails.
    meaning: Heat only passes on the exit status. The reason is in the output of the script, playbook or manifest in that server.
    now:
      - '`openstack stack failures list --long STACK`'
      - '`openstack software deployment output show --all --long ID`'
    prevent: Try the script on one server first.
    source: 'heat: heat/engine/service_software_config.py'
    matches:
      - '2026-11-21 12:03:04.123 7 INFO heat.engine.resources.openstack.heat.software_deployment [req-1 - - - - -] Deployment to server failed: deploy_status_code : Deployment exited with non-zero status code: 2'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 INFO heat.engine.resource [req-1 - - - - -] signal SoftwareDeployment "setup": deployment succeeded'

  - id: heat.agent-missing
    severity: warning
    layer: service
    title: The image has no tools to talk to Heat
    pattern: '/(?<tool>cfn-signal|cfn-init|os-collect-config|wc_notify): (?:command not found|not found|No such file)/'
    hints: ['cfn-signal: ', 'cfn-init: ', 'os-collect-config: ', 'wc_notify: ']
    says: '{tool} is not in the instance'
    symptom: The stack waits until its time is over.
    meaning: Plain cloud images have no heat-cfntools. `wc_notify` is only a placeholder, which `str_replace` must fill.
    now:
      - 'Use OS::Heat::WaitConditionHandle, and in `params`: `wc_notify: {get_attr: [HANDLE, curl_cli]}`; or build the tools into the image'
    prevent: Signal with curl.
    source: 'heat: doc/source/template_guide/software_deployment.rst'
    instead: [system.program-missing]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] cfn-signal: command not found'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Invalid URL scheme file'

  - id: heat.deployment-without-agent-format
    severity: warning
    layer: service
    title: A server with a deployment has the wrong format of user data
    pattern: /user_data_format should be set to SOFTWARE_CONFIG/
    hints: [user_data_format should be set to SOFTWARE_CONFIG]
    says: a server with a deployment has the wrong format of user data
    symptom: The stack is refused.
    meaning: Only with this format does the server learn where to fetch its deployments. Its image needs os-collect-config and the hooks too.
    now:
      - '`user_data_format: SOFTWARE_CONFIG` on the server. In an existing stack this replaces the server'
    prevent: Run `hastack audit` on the template.
    source: 'heat: heat/engine/resources/openstack/heat/software_deployment.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Resource web's property user_data_format should be set to SOFTWARE_CONFIG since there are software deployments on it.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: wait_handle is not a valid wait condition handle.'
