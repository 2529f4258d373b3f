<pacemaker-result api-version="2.38" request="crm_mon --one-shot --inactive --exclude=operations,failcounts,bans --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="srv3" id="269" with_quorum="true" mixed_version="false"/>
    <last_update time="Thu Dec 31 19:33:36 2026" origin="srv2"/>
    <last_change time="Thu Dec 31 19:31:37 2026" user="root" client="root" origin="srv1"/>
    <nodes_configured number="3"/>
    <resources_configured number="1" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="freeze" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="120000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="srv1" id="267" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="member"/>
    <node name="srv2" id="268" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="srv3" id="269" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="0" type="member"/>
  </nodes>
  <resources>
    <resource id="watchdog" resource_agent="stonith:fence_watchdog" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="srv2" id="268" cached="true"/>
    </resource>
  </resources>
  <fence_history>
    <fence_event action="reboot" target="srv1" client="pacemaker-controld.112" origin="srv3" status="success" delegate="srv3" completed="2026-12-31 19:33:02.069419Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
