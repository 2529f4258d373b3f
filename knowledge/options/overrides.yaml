# Options that are often set under `config:`, by a part of the file's path, so that `check` finds their misspellings.
# Sources: systemd.exec(5), systemd.resource-control(5), systemd.service(5); Horizon 2025.1's settings reference.

maps:
  common:
    .service: >-
      CPUAffinity CPUQuota CPUWeight Environment EnvironmentFile IOWeight LimitCORE LimitMEMLOCK LimitNOFILE LimitNPROC
      MemoryHigh MemoryLow MemoryMax MemoryMin MemorySwapMax OOMScoreAdjust Restart RestartSec StartLimitBurst
      StartLimitIntervalSec TasksMax TimeoutStartSec TimeoutStopSec
    local_settings: >-
      API_RESULT_LIMIT API_RESULT_PAGE_SIZE CONSOLE_TYPE DEFAULT_THEME DROPDOWN_MAX_ITEMS ENFORCE_PASSWORD_CHECK
      HORIZON_IMAGES_UPLOAD_MODE INSTANCE_LOG_LENGTH OPENSTACK_ENABLE_PASSWORD_RETRIEVE OPENSTACK_KEYSTONE_DEFAULT_DOMAIN
      OPENSTACK_KEYSTONE_DEFAULT_ROLE OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT OVERVIEW_DAYS_RANGE SESSION_TIMEOUT
      SHOW_OPENRC_FILE SITE_BRANDING TIME_ZONE
