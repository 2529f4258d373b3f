source: https://github.com/AJNOURI/COA/issues/15
program: glance juno
command: audit
answer: 'auth_tenant_name is no option: it is admin_tenant_name. Glance cannot log in to Keystone and rejects every token.'
names:
  - 'auth_tenant_name|admin_tenant_name|(no|without|missing|lacks).{0,30}(tenant|project)'
added: 2026-12-26T14:00:00Z
labelled: model
first: missed
now: found
