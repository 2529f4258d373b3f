// For programs on control hosts that ask Nova's API: the libraries there read Nova's own log-in from nova.conf, so that
// such a program needs no secret of its own.
import program from '#programs/nova/python-api.py';

export const NOVA_API = program;
