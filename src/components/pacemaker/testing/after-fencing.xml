<pacemaker-result api-version="2.38" request="crm_mon --one-shot --inactive --exclude=operations,failcounts,bans --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="ctl3" id="2573" with_quorum="true" mixed_version="false"/>
    <last_update time="Fri Dec 25 01:21:23 2026" origin="ctl3"/>
    <last_change time="Fri Dec 25 01:06:22 2026" user="root" client="root" origin="ctl2"/>
    <nodes_configured number="5"/>
    <resources_configured number="157" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="freeze" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="cmp1" id="cmp1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="remote"/>
    <node name="cmp2" id="cmp2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="remote"/>
    <node name="ctl1" id="2571" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="33" type="member"/>
    <node name="ctl2" id="2572" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="32" type="member"/>
    <node name="ctl3" id="2573" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="32" type="member"/>
  </nodes>
  <resources>
    <resource id="fence-ctl1" resource_agent="stonith:fence_redfish" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="ctl3" id="2573" cached="true"/>
    </resource>
    <resource id="fence-ctl2" resource_agent="stonith:fence_redfish" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="ctl1" id="2571" cached="true"/>
    </resource>
    <resource id="fence-ctl3" resource_agent="stonith:fence_redfish" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="ctl2" id="2572" cached="true"/>
    </resource>
    <resource id="fence-cmp1" resource_agent="stonith:fence_redfish" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="ctl3" id="2573" cached="true"/>
    </resource>
    <resource id="fence-cmp2" resource_agent="stonith:fence_redfish" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="ctl1" id="2571" cached="true"/>
    </resource>
    <resource id="cmp1" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="ctl1" id="2571" cached="true"/>
    </resource>
    <resource id="cmp2" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="ctl2" id="2572" cached="true"/>
    </resource>
    <clone id="memcached-clone" multi_state="false" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="memcached" resource_agent="ocf:hastack:unit" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="ctl3" id="2573" cached="true"/>
      </resource>
      <resource id="memcached" resource_agent="ocf:hastack:unit" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="ctl1" id="2571" cached="true"/>
      </resource>
      <resource id="memcached" resource_agent="ocf:hastack:unit" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="ctl2" id="2572" cached="true"/>
      </resource>
      <resource id="memcached" resource_agent="ocf:hastack:unit" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="memcached" resource_agent="ocf:hastack:unit" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <fence_history>
    <fence_event action="on" target="cmp1" client="stonith_admin.26041" origin="ctl3" status="success" delegate="ctl3" completed="2026-12-25 01:14:56.823877Z"/>
    <fence_event action="off" target="cmp1" client="stonith_admin.23670" origin="ctl3" status="success" delegate="ctl3" completed="2026-12-25 01:12:11.719874Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
