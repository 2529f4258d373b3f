"""Invalidates Keystone's default cache region, which holds users. Sessions and other services' entries stay.

After the directory is removed, Keystone would find its users in the cache, look for their passwords in SQL and crash.
"""
import keystone.conf
from keystone.common import cache

keystone.conf.configure()
keystone.conf.CONF([], project="keystone")
cache.configure_cache()
cache.configure_invalidation_region()
cache.CACHE_REGION.invalidate()
