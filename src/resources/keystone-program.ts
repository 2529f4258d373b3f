// The program that reads and changes Keystone from a control host: Python, because the hosts of an OpenStack have it
// and names must be resolved to ids on the way. It takes one JSON document on stdin and uses the standard library
// only. `read` prints `state <JSON list>` or `unknown <reason>`; `apply` changes one item and prints nothing.
// Source: Identity API v3 (docs.openstack.org/api-ref/identity/v3).
import program from '#programs/resources/keystone-program.py';

export const KEYSTONE_PROGRAM = program;
