source: https://github.com/rabbitmq/rabbitmq-server/issues/15444
program: rabbitmq 4.0.5
command: doctor
answer: 'The upgrade went from 3.10 straight to 4.0, without the feature flags being enabled: go back to the old version, enable all flags, and upgrade release by release.'
names:
  - 'feature.flag'
  - 'enable_feature_flag|downgrad|(old|older|previous|former|earlier) (version|release)|skipp|before .{0,20}upgrad'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
