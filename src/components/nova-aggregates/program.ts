// The program that makes host aggregates and availability zones through Nova's API, on a control host.
//   check   exit 0 when all are as wanted, else 1 with one line per difference
//   apply   makes them so; waits for compute hosts that Nova does not know yet
// Aggregates that the spec does not name, and properties that it does not name, are left alone.
// Source: Compute API v2.1, "Host aggregates (os-aggregates)"; Nova refuses another zone for hosts that have instances.

import program from '#programs/nova-aggregates/aggregates.py';
import { fill } from '../../lib/fill.ts';
import { NOVA_API } from '../nova/python-api.ts';

export const AGGREGATES_PROGRAM = fill(program, { NOVA_API });
