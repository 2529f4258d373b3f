// Samples of the rules about the sections with which services log in.
import type { Samples, Tree } from './sample.ts';

const nova = (lines: string, section = 'keystone_authtoken'): Tree => ({ 'etc/nova/nova.conf': `[${section}]\n${lines}\n` }); // prettier-ignore
const USER = 'auth_type = password\nusername = nova\npassword = one';

export const LOG_INS: Samples = {
  OS82: {
    bad: {
      ...nova('admin_user = nova\n«auth_tenant_name = service'),
      'etc/designate/designate.conf': `[keystone_authtoken]\n${USER}\n«keystone_project = service\n`,
    },
    good: [
      nova(`${USER}\nproject-name = service\nmemcached_servers = a:11211\nsigning_dir = /x\nlog_name = tokens`),
      nova(`${USER}\nprojekt_name = service`),
      nova('auth_type = of_a_vendor\nvendor_realm = one'),
      nova('auth_tenant_name = service', 'vendor'),
      { 'etc/designate/designate.conf': `[keystone_authtoken]\n${USER}\nproject_name = service\n` },
    ],
  },
  OS83: {
    bad: {
      ...nova(
        `${USER}\nproject_name = service\n[placement]\nauth_type = password\n«username = placement\nproject_name =`,
      ),
      'etc/glance/glance-api.conf': '[keystone_authtoken]\n«admin_user = glance\nauth_tenant_name = service\n',
      'etc/cinder/cinder.conf':
        '[keystone_authtoken]\nauth_type = password\n«username = cinder\nadmin_tenant_name = service\n',
    },
    good: [
      nova(`${USER}\nproject_id = 1`),
      nova(`${USER}\nsystem_scope = all`, 'oslo_limit'),
      nova('admin_user = nova\nadmin_tenant_name = service'),
      nova('auth_type = v3applicationcredential\nusername = nova\napplication_credential_name = one'),
      nova('username = root\npassword = one', 'vendor'),
      { 'etc/heat/heat.conf': `[trustee]\n${USER}\n` },
      {
        ...nova(USER),
        'etc/nova/nova.conf.d/nova-site.conf': '[keystone_authtoken]\nusername = n\nproject_name = service\n',
      },
      { ...nova('admin_user = nova'), 'etc/nova/api-paste.ini': '[filter:authtoken]\nadmin_tenant_name = service\n' },
    ],
  },
};
