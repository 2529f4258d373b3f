source: https://github.com/acassen/keepalived/issues/2184
program: keepalived 2.0.10
command: audit
answer: 'With enable_script_security and no script_user the check is to run as keepalived_script, who does not exist, and is ignored. Set script_user or create that user.'
names:
  - 'script_user|keepalived_script'
added: 2026-12-26T15:00:00Z
labelled: model
first: found
