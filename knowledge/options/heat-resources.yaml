# What templates of Heat may hold: the versions of the format, and the resources that most templates use.
# Read from Heat 2025.1 (engine/hot/template.py, the registry and the schemas of its resources).

rows:
  # Each version by its date, with its other name and the functions that it brought.
  template-versions:
    - [2013-05-23, '', get_param get_resource get_attr get_file list_join str_replace resource_facade]
    - [2014-10-16, '', '']
    - [2015-04-30, '', repeat digest]
    - [2015-10-15, '', str_split]
    - [2016-04-08, '', map_merge]
    - [2016-10-14, newton, yaql map_replace if]
    - [2017-02-24, ocata, filter str_replace_strict]
    - [2017-09-01, pike, make_url list_concat list_concat_unique str_replace_vstrict contains]
    - [2018-03-02, queens, '']
    - [2018-08-31, rocky, '']
    - [2021-04-16, wallaby, '']
maps:
  # Behind a property, * says that it takes a list and ! that it must be given.
  properties:
    OS::Nova::Server: >-
      name image block_device_mapping* block_device_mapping_v2* flavor! flavor_update_policy image_update_policy
      key_name admin_user availability_zone security_groups* networks* scheduler_hints metadata user_data_format
      software_config_transport user_data_update_policy user_data reservation_id config_drive diskConfig personality
      admin_pass tags* deployment_swift_data
    OS::Nova::KeyPair: name! save_private_key public_key type user
    OS::Nova::ServerGroup: name policies* rules
    OS::Neutron::Net: >-
      name value_specs admin_state_up tenant_id shared dhcp_agent_ids* port_security_enabled qos_policy dns_domain
      availability_zone_hints* tags*
    OS::Neutron::Subnet: >-
      network_id network! subnetpool prefixlen cidr value_specs name ip_version dns_nameservers* gateway_ip enable_dhcp
      allocation_pools* tenant_id host_routes* ipv6_ra_mode ipv6_address_mode segment tags*
    OS::Neutron::Port: >-
      name network_id network! device_id device_owner fixed_ips* security_groups* replacement_policy dns_name tags*
      value_specs admin_state_up mac_address allowed_address_pairs* binding:vnic_type port_security_enabled qos_policy
      propagate_uplink_status no_fixed_ips
    OS::Neutron::Router: >-
      name external_gateway_info value_specs admin_state_up l3_agent_id l3_agent_ids* distributed ha
      availability_zone_hints* tags* tenant_id
    OS::Neutron::RouterInterface: router! router_id subnet_id subnet port_id port
    OS::Neutron::FloatingIP: >-
      floating_network_id floating_network! floating_subnet value_specs port_id fixed_ip_address floating_ip_address
      dns_name dns_domain
    OS::Neutron::FloatingIPAssociation: floatingip_id! port_id! fixed_ip_address
    OS::Neutron::SecurityGroup: name description rules*
    OS::Neutron::SecurityGroupRule: >-
      security_group! description direction ethertype port_range_min port_range_max protocol remote_group
      remote_ip_prefix
    OS::Cinder::Volume: >-
      availability_zone size snapshot_id backup_id name description volume_type metadata imageRef image source_volid
      scheduler_hints read_only multiattach
    OS::Cinder::VolumeAttachment: instance_uuid! volume_id! mountpoint
    OS::Heat::ResourceGroup: count index_var resource_def! removal_policies* removal_policies_mode
    OS::Heat::AutoScalingGroup: resource! max_size! min_size! cooldown desired_capacity rolling_updates
    OS::Heat::ScalingPolicy: >-
      auto_scaling_group_id! scaling_adjustment! adjustment_type! cooldown min_adjustment_step
    OS::Heat::SoftwareConfig: group config options inputs* outputs*
    OS::Heat::SoftwareDeployment: config server! input_values actions* name signal_transport
    OS::Heat::CloudConfig: cloud_config
    OS::Heat::MultipartMime: group parts*
    OS::Heat::WaitCondition: handle! timeout! count
    OS::Heat::RandomString: length sequence character_classes* character_sequences* salt
  attributes:
    OS::Nova::Server: >-
      name addresses networks first_address instance_name accessIPv4 accessIPv6 console_urls tags os_collect_config
    OS::Nova::KeyPair: public_key private_key
    OS::Nova::ServerGroup: ''
    OS::Neutron::Net: >-
      status name subnets admin_state_up tenant_id port_security_enabled mtu qos_policy_id l2_adjacency segments
    OS::Neutron::Subnet: >-
      name network_id tenant_id allocation_pools gateway_ip host_routes ip_version cidr dns_nameservers enable_dhcp
    OS::Neutron::Port: >-
      admin_state_up device_id device_owner fixed_ips mac_address name network_id security_groups status tenant_id
      allowed_address_pairs subnets port_security_enabled qos_policy_id dns_assignment network propagate_uplink_status
    OS::Neutron::Router: status external_gateway_info name admin_state_up tenant_id
    OS::Neutron::RouterInterface: ''
    OS::Neutron::FloatingIP: >-
      router_id tenant_id floating_network_id fixed_ip_address floating_ip_address port_id
    OS::Neutron::FloatingIPAssociation: ''
    OS::Neutron::SecurityGroup: ''
    OS::Neutron::SecurityGroupRule: ''
    OS::Cinder::Volume: >-
      availability_zone size snapshot_id display_name display_description volume_type metadata source_volid status
      created_at bootable metadata_values encrypted attachments attachments_list multiattach
    OS::Cinder::VolumeAttachment: ''
    OS::Heat::ResourceGroup: refs refs_map attributes removed_rsrc_list
    OS::Heat::AutoScalingGroup: outputs outputs_list current_size refs refs_map
    OS::Heat::ScalingPolicy: alarm_url signal_url
    OS::Heat::SoftwareConfig: config
    OS::Heat::SoftwareDeployment: deploy_stdout deploy_stderr deploy_status_code
    OS::Heat::CloudConfig: config
    OS::Heat::MultipartMime: config
    OS::Heat::WaitCondition: data
    OS::Heat::RandomString: value
lists:
  # Without the OS:: in front.
  resource-types: >-
    Cinder::EncryptedVolumeType Cinder::QoSAssociation Cinder::QoSSpecs Cinder::Quota Cinder::Volume
    Cinder::VolumeAttachment Cinder::VolumeType Glance::Image Glance::WebImage Heat::AccessPolicy Heat::AutoScalingGroup
    Heat::CloudConfig Heat::Delay Heat::DeployedServer Heat::HARestarter Heat::InstanceGroup Heat::MultipartMime
    Heat::None Heat::RandomString Heat::ResourceChain Heat::ResourceGroup Heat::ScalingPolicy Heat::SoftwareComponent
    Heat::SoftwareConfig Heat::SoftwareDeployment Heat::SoftwareDeploymentGroup Heat::SoftwareDeployments Heat::Stack
    Heat::StructuredConfig Heat::StructuredDeployment Heat::StructuredDeploymentGroup Heat::StructuredDeployments
    Heat::SwiftSignal Heat::SwiftSignalHandle Heat::TestResource Heat::UpdateWaitConditionHandle Heat::Value
    Heat::WaitCondition Heat::WaitConditionHandle Neutron::AddressScope Neutron::ExtraRoute Neutron::ExtraRouteSet
    Neutron::Firewall Neutron::FirewallPolicy Neutron::FirewallRule Neutron::FloatingIP Neutron::FloatingIPAssociation
    Neutron::FloatingIPPortForward Neutron::FlowClassifier Neutron::HealthMonitor Neutron::IKEPolicy
    Neutron::IPsecPolicy Neutron::IPsecSiteConnection Neutron::L2Gateway Neutron::L2GatewayConnection
    Neutron::LBaaS::HealthMonitor Neutron::LBaaS::L7Policy Neutron::LBaaS::L7Rule Neutron::LBaaS::Listener
    Neutron::LBaaS::LoadBalancer Neutron::LBaaS::Pool Neutron::LBaaS::PoolMember Neutron::LoadBalancer
    Neutron::MeteringLabel Neutron::MeteringRule Neutron::Net Neutron::NetworkGateway Neutron::Pool Neutron::PoolMember
    Neutron::Port Neutron::PortChain Neutron::PortPair Neutron::PortPairGroup Neutron::ProviderNet
    Neutron::QoSBandwidthLimitRule Neutron::QoSDscpMarkingRule Neutron::QoSMinimumBandwidthRule
    Neutron::QoSMinimumPacketRateRule Neutron::QoSPolicy Neutron::Quota Neutron::RBACPolicy Neutron::Router
    Neutron::RouterGateway Neutron::RouterInterface Neutron::SecurityGroup Neutron::SecurityGroupRule Neutron::Segment
    Neutron::Subnet Neutron::SubnetPool Neutron::TaaS::TapFlow Neutron::TaaS::TapService Neutron::Trunk
    Neutron::VPNService Nova::Flavor Nova::FloatingIP Nova::FloatingIPAssociation Nova::HostAggregate Nova::KeyPair
    Nova::Quota Nova::Server Nova::ServerGroup Octavia::AvailabilityZone Octavia::AvailabilityZoneProfile
    Octavia::Flavor Octavia::FlavorProfile Octavia::HealthMonitor Octavia::L7Policy Octavia::L7Rule Octavia::Listener
    Octavia::LoadBalancer Octavia::Pool Octavia::PoolMember Octavia::Quota
