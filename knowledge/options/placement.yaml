# Options of Placement, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    api: auth_strategy:keystone|noauth2>stein
    default: >-
      auth_strategy=api/auth_strategy>stein log_options:bool>stein pybasedir>stein state_path>stein tempdir>stein
    placement: >-
      allocation_candidates_generation_strategy:depth-first|breadth-first>2025.1
      allocation_conflict_retry_count:int>ussuri incomplete_consumer_project_id>stein incomplete_consumer_user_id>stein
      max_allocation_candidates:int>2025.1 policy_file>stein<wallaby randomize_allocation_candidates:bool>stein
    placement_database: >-
      connection>stein connection_debug:int>stein connection_parameters>stein connection_recycle_time:int>stein
      connection_trace:bool>stein max_overflow:int>stein max_pool_size:int>stein max_retries:int>stein
      mysql_sql_mode>stein pool_timeout:int>stein retry_interval:int>stein slave_connection>stein
      sqlite_synchronous:bool>stein sync_on_startup:bool>stein
    workarounds: optimize_for_wide_provider_trees:bool>2026.1
