// What building an instance needs, for the failure rules of whoever builds one: Nova, and instance HA.

/** Whatever must work so that an instance is built; those that a cluster lacks are left out. */
export const TO_BOOT = [
  'nova-api',
  'nova-conductor',
  'nova-scheduler',
  'nova-compute',
  'keystone',
  'glance',
  'placement',
  'neutron-api',
  'neutron-dhcp',
  'database',
  'messaging',
  'memcached',
];
