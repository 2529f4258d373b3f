// Where the mirrored file system is, and what DRBD and Pacemaker call it.
export const MIRROR = 'mirror';
export const MIRROR_CLONE = `${MIRROR}-clone`;
export const MIRROR_DEVICE = '/dev/drbd0';
export const MIRROR_DIRECTORY = '/srv/mirror';
export const DATABASES_ON_MIRROR = `${MIRROR_DIRECTORY}/mariadb`;
/** Their name once Galera has them; it ends with the host that took them (galera/from-mirror.ts). */
export const DATABASES_LEFT = `${DATABASES_ON_MIRROR}.moved-to-`;
/** Of restores under way: what is done must be known to whichever server has the data. */
export const MIRROR_MARKS = `${MIRROR_DIRECTORY}/restore`;
/** Of ext4: the directories that users of the cloud fill, which have a quota together (drbd/room.ts). */
export const USERS_PROJECT = 1;
export const MIRROR_FILES = 'mirror-files';
