#!/usr/bin/python3
"""Uses Gnocchi's API as its own service user. Written by hastack.

expire DAYS     deletes the resources that ended more than DAYS ago, with their measures
probe SECONDS   posts a measure to a temporary metric, and waits until metricd has aggregated it
"""
import configparser
import datetime
import sys
import time

from keystoneauth1 import adapter, exceptions, identity, session

LOGIN = ('auth_url', 'username', 'password', 'user_domain_name', 'project_name', 'project_domain_name')


def connect(timeout: int) -> adapter.Adapter:
    conf = configparser.ConfigParser(interpolation=None, strict=False)
    conf.read('/etc/gnocchi/gnocchi.conf')
    own = conf['keystone_authtoken']
    login = identity.Password(**{name: own[name] for name in LOGIN})
    return adapter.Adapter(session.Session(auth=login, verify=own['cafile'], timeout=timeout),
                           service_type='metric', interface='internal', region_name=own['region_name'])


def expire(days: int) -> None:
    """Gnocchi drops old values of a metric only when it gets new ones, so never those of a deleted instance."""
    before = datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(days=days)
    answer = connect(120).delete('/v1/resource/generic', json={'<': {'ended_at': before.isoformat()}})
    print(f"deleted {answer.json()['deleted']} resources")


def probe(seconds: int) -> None:
    api = connect(10)
    began = time.monotonic()
    path, posted, trouble = None, False, ''
    try:
        while time.monotonic() - began < seconds:
            try:
                if path is None:
                    metric = api.post('/v1/metric', json={'name': 'hastack-probe', 'archive_policy_name': 'low'})
                    path = f"/v1/metric/{metric.json()['id']}"
                if not posted:
                    api.post(f'{path}/measures', json=[{'timestamp': time.time(), 'value': 1}])
                    posted = True
                if api.get(f'{path}/measures').json():
                    print(f'{time.monotonic() - began:.1f}')
                    return
                trouble = 'metricd has not processed it'
            except exceptions.ClientException as error:
                trouble = str(error)
            time.sleep(0.5)
        sys.exit(f'no new measure within {seconds} s: {trouble}')
    finally:
        if path is not None:
            api.delete(path, raise_exc=False)


if __name__ == '__main__':
    if len(sys.argv) != 3 or sys.argv[1] not in ('expire', 'probe') or not sys.argv[2].isdigit():
        sys.exit(__doc__)
    (expire if sys.argv[1] == 'expire' else probe)(int(sys.argv[2]))
