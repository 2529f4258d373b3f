"""Starts octavia-worker with two workarounds for its etcd jobboard. Written by hastack; local changes are overwritten.

Octavia 16 never reconnects its watch of the board. Once that connection has ended, new jobs wait for a full read,
which comes every 30 s. And the thread that renews a worker's claims ends at its first error, such as a failover of the
database. Another worker would then take over every job with a slow step while the first still runs it.
"""
import logging
import sys

from octavia.cmd import octavia_worker
from octavia.common import base_taskflow

SECONDS_BETWEEN_READS = 2

extend_jobs = base_taskflow.TaskFlowServiceController._extend_jobs


def extend_jobs_and_go_on(*args: object) -> None:
    try:
        extend_jobs(*args)
    except Exception as error:
        logging.getLogger("octavia").warning("Could not renew the claims of jobs, will try again: %r", error)


base_taskflow.DynamicLoggingConductor.REFRESH_PERIODICITY = SECONDS_BETWEEN_READS
base_taskflow.TaskFlowServiceController._extend_jobs = extend_jobs_and_go_on
sys.exit(octavia_worker.main())
