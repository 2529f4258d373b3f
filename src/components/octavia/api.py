"""Octavia's API, with checks that Octavia 16 lacks. Written by hastack; local changes are overwritten.

Octavia creates ports as an administrator, so Neutron's policy does not apply to what a user asks of it.
"""
from typing import Any

import pecan
from octavia.api.app import setup_app
from octavia.api.v2.controllers.load_balancer import LoadBalancersController
from octavia.api.v2.controllers.member import MembersController
from octavia.common import exceptions, validate

graph_create = MembersController._graph_create
validate_vip = LoadBalancersController._validate_vip_request_object


def checked_graph_create(controller: Any, session: Any, member: dict[str, Any]) -> Any:
    """Members that are created together with their load balancer could name another project's subnet."""
    if member.get("subnet_id"):
        validate.subnet_exists(member["subnet_id"], context=pecan.request.context["octavia_context"])
    return graph_create(controller, session, member)


def checked_vip(controller: Any, balancer: Any, context: Any) -> None:
    """As Neutron: only a network's owner chooses addresses on it, or creates ports on an external one."""
    validate_vip(controller, balancer, context=context)
    network = validate.network_exists_optionally_contains_subnet(balancer.vip_network_id)
    if context.is_admin or network.project_id == context.project_id:
        return
    held = validate.port_exists(balancer.vip_port_id, context=context).fixed_ips if balancer.vip_port_id else []
    # An address that Neutron is to choose is unset, which is false.
    asked = [balancer.vip_address, *(vip.ip_address for vip in balancer.additional_vips)]
    new = [address for address in asked if address not in [fixed.ip_address for fixed in held]]
    if new and network.router_external:
        raise exceptions.ValidationException(
            detail="A VIP cannot be on an external network. Use a subnet of your project and a floating IP."
        )
    if any(new):
        raise exceptions.ValidationException(detail="Only the owner of a network may choose a VIP address on it.")


MembersController._graph_create = checked_graph_create
LoadBalancersController._validate_vip_request_object = checked_vip
application = setup_app()
