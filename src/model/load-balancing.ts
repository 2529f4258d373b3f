// What several rooms know of Octavia.

/** In Keystone, where a person in a running cloud may be called `octavia`. */
export const OCTAVIA_USER = 'hastack-octavia';
