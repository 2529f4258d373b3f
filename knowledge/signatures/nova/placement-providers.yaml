# Nova reaching Placement and registering its resource providers.

signatures:
  - id: nova.placement-silent
    severity: critical
    layer: service
    title: Nova does not reach Placement, or cannot log in to it
    pattern: /Placement API service is not responding|Placement service credentials do not work|No authentication information found for placement API|placement service (?:is )?not (?:found|available)|placement API endpoint (?:was )?not found|Discovering suitable URL for placement API failed|This compute is not configured to talk to the placement/i
    hints:
      - configured to talk to the placement
      - placement API endpoint
      - URL for placement API
      - Placement API service is not
      - Placement service credentials
      - information found for placement
      - lacement service
    says: Nova cannot use Placement
    ends: silence
    symptom: 'No instance can be placed: "No valid host".'
    meaning: The section [placement] of nova.conf lacks credentials or has wrong ones, or the API is down or has no address in the catalogue.
    now:
      - '[placement] in nova.conf of schedulers and compute hosts: `auth_url`, `username`, `password`, `project_name`, domains, `region_name`'
      - '`curl http://VIP:8778/` answers with a version; `openstack endpoint list --service placement`'
      - '403 on RHEL: the file of Placement in /etc/httpd/conf.d lacks `<Directory /usr/bin>` with `Require all granted`'
    prevent: '`nova-status upgrade check` after each change.'
    source: 'nova: nova/scheduler/client/report.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z PlacementNotConfigured: This compute is not configured to talk to the placement service.'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The placement API endpoint was not found.
      - 2026-11-21 12:03:04.123 4711 WARNING nova.scheduler.client.report [req-0f0f1e1e admin] Placement API service is not responding.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.scheduler.client.report [req-0f0f1e1e admin] Created resource provider record via placement API

  - id: nova.check-placement
    severity: warning
    layer: service
    title: Nova does not get through to Placement
    pattern: /Placement API does not seem to be running|Discovery for placement API URI failed|No credentials specified for placement API|Placement API endpoint not found\. {0,80}(?:\||$)|Unable to communicate with the Placement API|The placement service for \S{1,120} exists but does not have any supported versions|There are no compute resource providers in the Placement/
    hints:
      - no compute resource providers in
      - Placement API does not seem
      - placement API URI failed
      - specified for placement API
      - Placement API endpoint not
      - with the Placement API
      - 'The placement service for '
    says: Nova gets no usable answer from Placement, or has no host in it
    symptom: nova-scheduler and nova-conductor end at their start, or no host is found.
    meaning: 'Apache answers 403 because the site of Placement lacks `<Directory /usr/bin> Require all granted </Directory>` (RDO), or Placement is down. Else its endpoint has a wrong port, path or region, or `[placement]` in nova.conf lacks the account. With https: `cafile` is missing there.'
    now:
      - '`openstack endpoint list --service placement`, then `curl -i URL`: it must give JSON with versions'
      - Mend 00-placement-api.conf and restart Apache; then restart the services of Nova
      - '`region_name`, `auth_url`, `username` and `password` in `[placement]`'
    prevent: '`nova-status upgrade check` after each change.'
    source: 'nova: cmd/status.py, exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z | Details: There are no compute resource providers in the Placement service but there are 1 compute nodes in the deployment. |'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | Details: Discovery for placement API URI failed.   |'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] openstack.exceptions.NotSupported: The placement service for ctl:RegionOne exists but does not have any supported versions.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | Check: Placement API |'

  - id: nova.placement-unset
    vague: true
    severity: warning
    layer: service
    title: Nova cannot set up its client for Placement
    # nova-compute tells it only by its traceback.
    pattern: /Fatal error initializing placement client|Failed to initialize placement client|Unable to initialize placement client \(|nova\/scheduler\/client\/report\.py", line \d{1,5}, in _create_client/
    hints:
      - in _create_client
      - Unable to initialize placement
      - Fatal error initializing placement client
      - Failed to initialize placement client
    says: Nova cannot set up its client for Placement
    symptom: Scheduler, conductor or nova-compute do not start.
    meaning: '`[placement]` lacks `auth_type` or the account, or has a wrong password; or Keystone does not answer or has no endpoint for placement in that region.'
    now:
      - '[placement] needs auth_type, auth_url, username, password, project_name, both domains and region_name; `openstack endpoint list --service placement`'
      - curl that endpoint. With 403 from Apache (RDO packages) add `<Directory /usr/bin>` with `Require all granted` to 00-placement-api.conf, and restart httpd
    prevent: '`nova-status upgrade check` tries it.'
    source: 'nova: nova/scheduler/manager.py; nova: nova/scheduler/client/report.py'
    matches:
      - 2026-11-21 04:18:41.812 7386 ERROR nova   File "/usr/lib/python3/dist-packages/nova/scheduler/client/report.py", line 280, in _create_client
      - 2026-11-21T12:03:04.123456789Z 2026-11-21 12:03:04.123 4711 WARNING nova.compute.manager [-] Unable to initialize placement client (timed out); Continuing with startup, but scheduling will not be possible.
      - 2026-11-21T12:03:04.123456789Z Fatal error initializing placement client; config is incorrect or incomplete
      - 2026-11-21T12:03:04.123456789Z Failed to initialize placement client (is keystone available?)
    nearMisses:
      - 2026-11-21 04:18:41.812 7386 ERROR nova   File "/usr/lib/python3/dist-packages/nova/scheduler/client/report.py", line 237, in __init__
      - '2026-11-21T12:03:04.123456789Z Placement API response: 200'

  - id: placement.too-old
    severity: warning
    layer: service
    title: Placement is older than Nova needs
    pattern: /Placement API version (?<version>\S{1,200}) needed, you have/
    hints: [Placement API version]
    says: Placement lacks the version {version}
    symptom: The upgrade check fails, and scheduling may.
    meaning: Nova was upgraded before Placement, or the catalogue names an old one.
    now:
      - Upgrade Placement, `placement-manage db sync`, restart its web server; `openstack endpoint list --service placement`
    prevent: Upgrade Placement first.
    source: 'nova: nova/cmd/status.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Placement API version 1.36 needed, you have 1.31.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Check: Placement API Result: Success'

  - id: placement.answer-refused
    severity: warning
    layer: service
    title: Placement answers Nova with an error
    pattern: /Failed to get resource provider with UUID (?<id>[\w-]+)|Failed to retrieve allocation candidates from placement API|Failed to (?:create|retrieve|update) [\w ]{1,60}(?:from|in) placement API[^\n]{0,200}Got (?:40[0134]|5\d\d)|ResourceProviderRetrievalFailed|You don't have permission to access \/(?:resource_providers|allocation_candidates)/
    hints:
      - permission to access /resource_providers
      - permission to access /allocation_candidates
      - ' placement API for '
      - ResourceProviderRetrievalFailed
      - Failed to get resource provider with
      - Failed to retrieve allocation candidates
    says: Placement answers with an error ({id})
    symptom: Hosts report no resources; no host is found for new instances.
    meaning: Nova reaches the address of Placement and gets an error. The status code in the line says which part is wrong.
    now:
      - '403 as a web page: Apache lacks `Require all granted` for /usr/bin in 00-placement-api.conf, as in the packages of RDO'
      - '404: wrong path or port in `openstack endpoint list --service placement`; `curl -i URL` must give JSON with versions'
      - '401: the password or `auth_url` in [placement] of nova.conf, or in [keystone_authtoken] of placement.conf'
      - '403 as JSON: the user lacks its role; `openstack role assignment list --user placement --names`'
      - '500 or 503: read the log of Placement or Apache. Mostly `connection` in [placement_database] is wrong, or `placement-manage db sync` did not run'
    prevent: '`openstack resource provider list` after each change of Placement.'
    source: 'nova: nova/exception.py, nova/scheduler/client/report.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to create resource provider record in placement API for UUID 3f. Got 500: error.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.ResourceProviderRetrievalFailed: Failed to get resource provider with UUID 3fa85f64-5717-4562-b3fc-2c963f66afa6'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.scheduler.client.report [req-0f0f1e1e admin] Failed to retrieve allocation candidates from placement API for filters: RequestGroup(aggregates=[])'
      - 2026-11-21T12:03:04.123456789Z You don't have permission to access /resource_providers on this server.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.scheduler.client.report [req-0f0f1e1e admin] [req-1] Created resource provider record via placement API for resource provider with UUID 3fa85f64-5717-4562-b3fc-2c963f66afa6 and name cmp1.

  - id: nova.placement-conflict
    severity: warning
    layer: service
    title: Placement refuses an update
    pattern: /placement\.concurrent_update|conflict was encountered attempting to|Failed to (?:create|retrieve) resource provider[^\n]{0,200}Got 409|another resource provider .*already/i
    hints: [placement.concurrent_update, conflict was encountered, resource provider]
    says: Placement conflict
    symptom: Boot, resize or evacuate fails now and then; a compute offers no room.
    meaning: Two updates at once (retried), or a host was renamed or rebuilt and its old resource provider holds the name. If the line before says "Got" with another number than 409, Placement itself fails.
    now:
      - 'A single line needs nothing: Nova tries again'
      - destructive: <<risk.records>>
        do: 'It stays: `openstack resource provider list --name HOST`. If that old provider has no allocations, `openstack resource provider delete UUID`; restart nova-compute'
      - 'It has some: `nova-manage placement audit --verbose` shows those that are left over; do not delete those of living instances'
    prevent: Remove the compute service before rebuilding its host.
    source: 'nova: nova/exception.py'
    atLeast: 2
    matches:
      - '2026-11-21 12:03:04.123 4711 WARNING nova.scheduler.client.report [None req-0f0f1e1e admin] "code": "placement.concurrent_update"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to retrieve resource provider tree from placement API for UUID 3f. Got 403: Forbidden'
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] updated inventory

  - id: nova.provider-left
    severity: critical
    layer: service
    title: Placement has another entry under the name of a compute host
    pattern: '/Conflicting resource provider name: (?<peer>\S+) already exists(?![^\n]{0,200}\(HTTP 409\))/'
    hints: [Conflicting resource provider name]
    says: Placement already knows a host {peer} with another ID
    symptom: The host gets no instances.
    meaning: The compute service was deleted and registered anew, or the host was installed again; its old provider stayed. Or two hosts have the same name.
    now:
      - Did the name of the host change (short or full, `[DEFAULT] host`)? Put the old one back and restart nova-compute
      - destructive: <<risk.records>>
        do: 'Else `openstack resource provider list --name HOST`; if `openstack resource provider show UUID --allocations` shows none: `openstack resource provider delete UUID`'
      - destructive: <<risk.records>>
        do: 'It has some: `nova-manage placement audit --verbose` lists those of instances that are gone, and `--delete` removes them. Move living instances away first'
    prevent: Keep /var/lib/nova/compute_id when a host is installed anew.
    source: 'nova: nova/scheduler/client/report.py; nova manual: Orphaned resource allocations'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] There was a conflict. Conflicting resource provider name: cmp1 already exists.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Conflicting resource provider name: cmp1 already exists. (HTTP 409)'
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Created resource provider cmp1

  - id: placement.provider-not-made
    severity: warning
    layer: service
    title: A compute host cannot enter itself in Placement
    pattern: '/ResourceProviderCreationFailed(?:: Failed to create resource provider (?<peer>[\w.-]{1,120}))?/'
    hints: [ResourceProviderCreationFailed]
    says: the resource provider is not made for {peer}
    symptom: 'The host is up, and gets no instances: "No valid host".'
    meaning: 'An old provider has its name: the host was installed again, renamed, or its service was deleted. Else Placement is not reached or refuses: a firewall on 8778, `[placement]` in nova.conf, or its database.'
    now:
      - The error before this line has the answer of Placement
      - destructive: <<risk.records>>
        do: '`openstack resource provider list --name HOST`; if it has no allocations, `openstack resource provider delete UUID`; restart nova-compute'
    prevent: Stop nova-compute before its service is deleted.
    source: 'nova: scheduler/client/report.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ResourceProviderCreationFailed: Failed to create resource provider cmp2'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Created resource provider record for cmp2

  - id: nova.provider-not-read
    severity: warning
    layer: service
    title: nova-compute cannot read its entry in Placement at its start
    pattern: /Could not retrieve compute node resource provider \S{1,40} and therefore unable to error out/
    hints: [Could not retrieve compute node resource provider]
    says: nova-compute cannot read its resource provider at its start
    symptom: None if it comes once. Else the host gets no instances.
    meaning: With 404 the provider is not made yet, as at the first start of a host. Else Placement is not reached, or refuses the log-in of [placement] in nova.conf.
    now:
      - '`openstack resource provider list`: if the host is there now, all is well'
      - Else `openstack endpoint list --service placement`, and `curl -i` that address from the host
    prevent: Start Placement before the compute hosts.
    source: 'nova: nova/compute/manager.py'
    vague: true
    matches:
      - 2026-11-21T12:03:04.123456789Z Could not retrieve compute node resource provider 8bd4 and therefore unable to error out any instances stuck in BUILDING state.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Created resource provider record via placement API

  - id: placement.provider-in-use
    severity: warning
    layer: service
    title: A resource provider cannot be deleted
    pattern: '/Unable to delete (?:parent )?resource provider (?<id>[\w-]+): (?<why>[^\n]{1,60})/'
    hints: [Unable to delete resource provider, Unable to delete parent resource]
    says: 'provider {id} stays: {why}'
    symptom: A host that was taken away stays in Placement, and cannot come back under its name.
    meaning: It still has allocations, mostly of instances that were evacuated from it; or providers below it, for GPUs or bandwidth.
    now:
      - '`openstack resource provider show --allocations PROVIDER`; `openstack resource provider list --in-tree PROVIDER`'
      - 'For an instance that lives elsewhere: `openstack resource provider allocation unset --provider PROVIDER INSTANCE`'
      - Delete the providers below it first
    prevent: Empty a host before its service is deleted.
    source: 'placement: placement/handlers/resource_provider.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Unable to delete resource provider 3fa85f64-5717-4562-b3fc-2c963f66afa6: Resource provider has allocations. (HTTP 409)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.scheduler.client.report [req-0f0f1e1e admin] Deleted resource provider 3fa85f64-5717-4562-b3fc-2c963f66afa6

  - id: nova.provider-file
    severity: warning
    layer: service
    title: A provider file of a compute host is refused
    pattern: /An error occurred while processing a provider config file/
    hints: [An error occurred while processing a provider config file]
    says: a file in provider_config is not valid
    symptom: nova-compute does not start.
    meaning: Its YAML lacks `meta.schema_version` or the identification of the provider, or names a class or trait without CUSTOM_.
    now:
      - The rest of the line names file and fault; mend it in `[compute] provider_config_location`
    prevent: Try a new file on one host.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z An error occurred while processing a provider config file: Unable to detect schema version'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z provider_config_location = /etc/nova/provider_config/

  - id: nova.resources-not-updated
    severity: warning
    layer: service
    title: A compute host cannot report what it has
    pattern: /Error updating resources for node (?<node>[\w.-]{1,120}?)\.?(?::|$| )|Failed to synchronize the placement service with resource provider/
    hints: [Error updating resources for node, Failed to synchronize the placement]
    says: the resources of {node} are not reported
    symptom: The host is up and gets no instances, or is missing among the hypervisors.
    meaning: Placement refuses or is not reached (`[placement]` in nova.conf), an old provider has the name of this host, the disk of one instance is missing, or Ceph does not answer.
    now:
      - The last line of the traceback says which
      - '`openstack resource provider list --name HOST`'
    prevent: 'An alert on this line: it comes every minute.'
    source: 'nova: compute/manager.py, exception.py'
    general: kind
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Error updating resources for node cmp4.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Compute_service record updated for cmp4:cmp4
