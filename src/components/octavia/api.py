"""Octavia's API, with a check that Octavia 16 lacks. Written by hastack; local changes are overwritten.

When a load balancer is created together with its members, nobody checks that the user may see their subnets. The
provider would then connect the load balancer to another project's network.
"""
from typing import Any

import pecan
from octavia.api.app import setup_app
from octavia.api.v2.controllers.member import MembersController
from octavia.common import validate

graph_create = MembersController._graph_create


def checked_graph_create(controller: Any, session: Any, member: dict[str, Any]) -> Any:
    if member.get("subnet_id"):
        validate.subnet_exists(member["subnet_id"], context=pecan.request.context["octavia_context"])
    return graph_create(controller, session, member)


MembersController._graph_create = checked_graph_create
application = setup_app()
