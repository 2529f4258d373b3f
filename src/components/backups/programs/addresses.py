"""The ports and floating IPs of a restored instance. It gets back what is free or was its own, and takes nothing away.

On another project's network, Neutron lets only an admin choose addresses, pairs or port security. The restore does so
only on the very network that the port was on: a tenant can give any name to a network of their own.
"""
from cloud import Cloud, Refused
from settings import Failure, Json, log
from surroundings import network_for


class Addresses:
    """`manifest` is the backup's. While its instance still exists, that keeps everything."""

    def __init__(self, admin: Cloud, tenant: Cloud, mark: str, manifest: Json) -> None:
        self.admin, self.tenant, self.mark = admin, tenant, mark
        self.has_original = admin.find("compute", f"/servers/{manifest['id']}") is not None
        self.project = tenant.me()[1]
        self.is_same_project = manifest["project"]["id"] == self.project

    def port(self, old: Json, groups: dict[str, str]) -> str:
        network = network_for(self.tenant, old)
        holders = self.admin.all("network", "/ports", network_id=network["id"], mac_address=old["mac_address"])
        is_replacement = not self.has_original and all(map(self.is_left_over, holders))
        if holders and is_replacement:
            # It gets no mark, so a restore that fails leaves it as it was.
            port = holders[0]
            log(f"uses its old port {port['id']} on {network['name']}, with the settings that it has now")
        else:
            port = self.new_port(old, network, [groups[each] for each in old["security_groups"]], is_replacement)
            report_changes(old, port)
        for floating in old.get("floating_ips", []) if is_replacement else []:
            try:
                self.associate(floating, port)
            except Failure as failure:
                if isinstance(failure, Refused) and failure.status >= 500:
                    raise
                log(f"left out the floating IP {floating['floating_ip_address']}: {failure}")
        return str(port["id"])

    def is_left_over(self, port: Json) -> bool:
        """Nova deletes only the ports that it has created."""
        return port["project_id"] == self.project and not port["device_id"] and not port["device_owner"]

    def new_port(self, old: Json, network: Json, groups: list[str], with_pairs: bool) -> Json:
        fields: Json = {"network_id": network["id"], "description": self.mark}
        if network["id"] != old["network"]["id"] and network["project_id"] != self.project:
            is_filtered = old["port_security_enabled"] and network["port_security_enabled"]
            return self.tenant.create("network", "/ports", {**fields, "security_groups": groups} if is_filtered
                                      else fields)
        # What an admin has allowed one project does not pass to another.
        is_entitled = self.is_same_project or network["project_id"] == self.project
        is_filtered = old["port_security_enabled"] or (not is_entitled and network["port_security_enabled"])
        fields.update(project_id=self.project, port_security_enabled=is_filtered, security_groups=groups,
                      allowed_address_pairs=self.pairs(old, network) if with_pairs and is_entitled else [])
        # SLAAC derives the address from the MAC, and Neutron refuses to be told.
        fixed = {"fixed_ips": [self.fixed_ip(network, each["ip_address"]) for each in old["addresses"]
                               if each["subnet"]["ipv6_address_mode"] in (None, "dhcpv6-stateful")]}
        mac = {"mac_address": old["mac_address"]}
        for kept in ({**mac, **fixed}, fixed, mac):
            try:
                return self.admin.create("network", "/ports", {**fields, **kept})
            except Refused as refusal:
                if refusal.status not in (400, 409):
                    raise
        return self.admin.create("network", "/ports", fields)

    def holders(self, network: Json, address: str) -> list[Json]:
        return self.admin.all("network", "/ports", network_id=network["id"], fixed_ips=f"ip_address={address}")

    def fixed_ip(self, network: Json, address: str) -> Json:
        """If it is taken, any other of its subnet."""
        taken = [each for port in self.holders(network, address) for each in port["fixed_ips"]
                 if each["ip_address"] == address]
        return {"subnet_id": taken[0]["subnet_id"]} if taken else {"ip_address": address}

    def pairs(self, old: Json, network: Json) -> list[Json]:
        """A VRRP address is meant to be shared, but not with another project that has been given it since."""
        def is_foreign(address: str) -> bool:
            # An unbound port reserves a VIP. The network's owner may have reserved it for this project.
            return any(port["project_id"] not in (self.project, None if port["device_id"] else network["project_id"])
                       for port in self.holders(network, address.removesuffix("/32" if "." in address else "/128")))

        # Without a MAC, a pair has that of its port.
        return [{name: value for name, value in pair.items() if value != old["mac_address"]}
                for pair in old.get("allowed_address_pairs", []) if not is_foreign(pair["ip_address"])]

    def associate(self, old: Json, port: Json) -> None:
        place = {name: old[name] for name in ("floating_network_id", "floating_ip_address")}
        target = {"port_id": port["id"]}
        if any(each["ip_address"] == old["fixed_ip_address"] for each in port["fixed_ips"]):
            target["fixed_ip_address"] = old["fixed_ip_address"]
        for found in self.admin.all("network", "/floatingips", **place):
            if found["port_id"] == port["id"]:
                return
            # One that forwards ports has a router, but no port.
            if found["project_id"] != self.project or found["port_id"] or found["router_id"]:
                raise Failure("it is in use, or belongs to another project")
            self.tenant.call("PUT", "network", f"/floatingips/{found['id']}", {"floatingip": target})
            break
        else:
            network = self.tenant.find("network", f"/networks/{old['floating_network_id']}")
            if not network or not network["router:external"]:
                raise Failure("the project has no access to its external network")
            self.admin.create("network", "/floatingips", {**place, **target, "project_id": self.project,
                                                          "description": self.mark})
        log(f"has its floating IP {old['floating_ip_address']} again")


def report_changes(old: Json, new: Json) -> None:
    def listed(entries: list[Json]) -> str:
        return ", ".join(sorted(each["ip_address"] for each in entries)) or "none"

    for what, was, now in (
            ("MAC address", old["mac_address"], new["mac_address"]),
            ("IP addresses", listed(old["addresses"]), listed(new["fixed_ips"])),
            ("allowed address pairs", listed(old.get("allowed_address_pairs", [])),
             listed(new["allowed_address_pairs"])),
            ("port security", *("on" if port["port_security_enabled"] else "off" for port in (old, new)))):
        if was != now:
            log(f"{what} on {old['network']['name']}: {now} in place of {was}")
