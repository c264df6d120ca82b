"""Patches moto 5.2.1 where its EC2 differs from AWS in ways that the kits depend on.

VPC routes: DryRun changes nothing, targets are validated, and a route to a dead target is a blackhole.
Transit gateway routes: ReplaceTransitGatewayRoute exists, routes name their attachment, and searches can filter by it.
Transit gateway attachments: a VPC's blocks propagate to the default table, and each side of a peering sees its own gateway.
Addresses: an Elastic IP or a secondary address moves only if the request allows it, and leaves its old interface.
Instances: they start with their secondary addresses and groups, and share the source/destination check with their primary interface.
"""

import copy
import ipaddress
import threading
from collections.abc import Callable
from typing import Any

from moto.core.responses import ActionResult
from moto.ec2.exceptions import DryRunClientError, EC2ClientError
from moto.ec2.models.elastic_ip_addresses import ElasticAddressBackend
from moto.ec2.models.elastic_network_interfaces import NetworkInterfaceBackend
from moto.ec2.models.instances import Instance
from moto.ec2.models.route_tables import Route
from moto.ec2.models.transit_gateway_attachments import TransitGatewayAttachmentBackend
from moto.ec2.responses.route_tables import RouteTables
from moto.ec2.responses.transit_gateway_route_tables import TransitGatewayRouteTable

ROUTE_TARGETS = (
    "GatewayId", "InstanceId", "NatGatewayId", "EgressOnlyInternetGatewayId", "TransitGatewayId", "NetworkInterfaceId",
    "VpcPeeringConnectionId", "CarrierGatewayId", "VpcEndpointId", "LocalGatewayId", "CoreNetworkArn", "LocalTarget",
)
ATTACHMENT_FILTERS = {
    "attachment.transit-gateway-attachment-id": "transitGatewayAttachmentId",
    "attachment.resource-id": "resourceId",
    "attachment.resource-type": "resourceType",
}


class Request(threading.local):
    """The parameters of the current request. moto does not pass all of them to its backends."""

    parameters: dict[str, list[str]] = {}

    def get(self, name: str, default: str) -> str:
        return self.parameters.get(name, [default])[0]


REQUEST = Request()


def wrap(owner: Any, name: str, wrapper: Callable[..., Any]) -> None:
    """Replaces a method with wrapper, which gets the original method as its first argument."""
    original = getattr(owner, name)
    setattr(owner, name, lambda *arguments, **named: wrapper(original, *arguments, **named))


def is_running(instance: Any) -> bool:
    return instance is not None and instance._state.name in ("running", "pending")


def is_attached(backend: Any, vpc: str, gateway: str) -> bool:
    return any(
        it.resource_type == "vpc" and it.resource_id == vpc and it.transit_gateway_id == gateway and it.state == "available"
        for it in backend.transit_gateway_attachments.values()
    )


def route_state(route: Any) -> str:
    backend = route.route_table.ec2_backend
    if route.local:
        alive = True
    elif route.interface is not None:
        alive = route.interface.id in backend.enis and is_running(route.interface.instance)
    elif route.instance is not None:
        alive = is_running(route.instance)
    elif route.transit_gateway is not None:
        gateway = route.transit_gateway.id
        alive = gateway in backend.transit_gateways and is_attached(backend, route.route_table.vpc_id, gateway)
    else:
        alive = route.vpc_pcx is None or route.vpc_pcx._status.code == "active"
    return "active" if alive else "blackhole"


def route_instance(route: Any) -> str | None:
    instance = route.instance or (route.interface and route.interface.instance)
    return str(instance.id) if instance else None


def check_route(call: Any, *, create: bool) -> None:
    backend, parameter = call.ec2_backend, call._get_param
    table = backend.get_route_table(parameter("RouteTableId"))
    destination = parameter("DestinationCidrBlock") or parameter("DestinationIpv6CidrBlock") or parameter("DestinationPrefixListId")
    if not destination:
        raise EC2ClientError(
            "MissingParameter", "The request must contain the parameter destinationCidrBlock or destinationIpv6CidrBlock or destinationPrefixListId")
    targets = sum(1 for name in ROUTE_TARGETS if parameter(name))
    if targets != 1:
        raise EC2ClientError("InvalidParameterCombination" if targets else "MissingParameter", "exactly one route target must be given")
    if parameter("DestinationCidrBlock"):
        try:
            ipaddress.IPv4Network(destination)
        except ValueError:
            raise EC2ClientError(
                "InvalidParameterValue", f"Value ({destination}) for parameter destinationCidrBlock is invalid. This is not a valid CIDR block.")
    if create and any(destination in (it.destination_cidr_block, it.destination_ipv6_cidr_block, it.destination_prefix_list_id) for it in table.routes):
        raise EC2ClientError("RouteAlreadyExists", f"The route identified by {destination} already exists.")
    gateway = parameter("TransitGatewayId")
    if gateway and not is_attached(backend, table.vpc_id, gateway):
        raise EC2ClientError("InvalidTransitGatewayID.NotFound", f"The transitGateway ID '{gateway}' does not exist.")
    interface = parameter("NetworkInterfaceId")
    if interface and backend.get_network_interface(interface).vpc_id != table.vpc_id:
        raise EC2ClientError("InvalidParameterValue", f"route table {table.id} and network interface {interface} belong to different networks")
    if parameter("DryRun"):
        raise DryRunClientError()


def create_route(original: Callable[[Any], Any], call: Any) -> Any:
    check_route(call, create=True)
    return original(call)


def replace_route(original: Callable[[Any], Any], call: Any) -> Any:
    check_route(call, create=False)
    return original(call)


def delete_route(original: Callable[[Any], Any], call: Any) -> Any:
    if call._get_param("DryRun"):
        call.ec2_backend.get_route_table(call._get_param("RouteTableId"))
        raise DryRunClientError()
    return original(call)


def transit_table(call: Any) -> Any:
    name = call._get_param("TransitGatewayRouteTableId")
    table = call.ec2_backend.transit_gateways_route_tables.get(name)
    if table is None or table.state == "deleted":
        raise EC2ClientError("InvalidRouteTableID.NotFound", f"Transit Gateway Route Table {name} was deleted or does not exist.")
    return table


def require_transit_route(table: Any, destination: str) -> None:
    if destination not in table.routes:
        raise EC2ClientError("InvalidRoute.NotFound", f"Route {destination} does not exist in Transit Gateway Route Table {table.id}.")


def write_transit_route(call: Any, *, create: bool) -> Any:
    table, parameter = transit_table(call), call._get_param
    destination, name = parameter("DestinationCidrBlock"), parameter("TransitGatewayAttachmentId")
    blackhole = str(parameter("Blackhole")).lower() == "true"
    route = {"destinationCidrBlock": destination, "prefixListId": None, "state": "blackhole" if blackhole else "active", "type": "static"}
    if name:
        attachment = call.ec2_backend.transit_gateway_attachments.get(name)
        if attachment is None or attachment.state == "deleted":
            raise EC2ClientError("InvalidTransitGatewayAttachmentID.NotFound", f"Transit Gateway Attachment {name} was deleted or does not exist.")
        if attachment.state != "available":
            raise EC2ClientError("IncorrectState", f"{name} is in invalid state")
        if not blackhole:
            attachment = seen_from(call.ec2_backend, attachment)
            route["transitGatewayAttachments"] = [
                {"resourceId": attachment.resource_id, "resourceType": attachment.resource_type, "transitGatewayAttachmentId": name}]
    elif not blackhole:
        raise EC2ClientError("MissingParameter", "TransitGatewayAttachmentId or Blackhole")
    if not create:
        require_transit_route(table, destination)
    elif destination in table.routes:
        raise EC2ClientError("RouteAlreadyExists", f"Route {destination} already exists in Transit Gateway Route Table {table.id}.")
    if parameter("DryRun"):
        raise DryRunClientError()
    table.routes[destination] = route
    return ActionResult({"route": route})


def delete_transit_route(original: Callable[[Any], Any], call: Any) -> Any:
    require_transit_route(transit_table(call), call._get_param("DestinationCidrBlock"))
    if call._get_param("DryRun"):
        raise DryRunClientError()
    return original(call)


def contains(outer: str, inner: str) -> bool:
    first, second = ipaddress.ip_network(outer), ipaddress.ip_network(inner)
    return first.overlaps(second) and first.prefixlen <= second.prefixlen


def passes_filter(route: dict[str, Any], name: str, values: list[str]) -> bool:
    destination = route["destinationCidrBlock"]
    if name in ("type", "state"):
        return route[name] in values
    if name in ATTACHMENT_FILTERS:
        return any(it[ATTACHMENT_FILTERS[name]] in values for it in route.get("transitGatewayAttachments") or [])
    if name == "route-search.exact-match":
        return destination in values
    if name == "route-search.subnet-of-match":
        return any(contains(value, destination) for value in values)
    if name in ("route-search.supernet-of-match", "route-search.longest-prefix-match"):
        return any(contains(destination, value) for value in values)
    raise EC2ClientError("InvalidParameterValue", f"The filter '{name}' is invalid")


def with_current_state(backend: Any, route: dict[str, Any]) -> dict[str, Any]:
    for it in route.get("transitGatewayAttachments") or []:
        attachment = backend.transit_gateway_attachments.get(it["transitGatewayAttachmentId"])
        if attachment is None or attachment.state != "available":
            return route | {"state": "blackhole"}
    return route


def propagated_routes(backend: Any, table: Any) -> list[dict[str, Any]]:
    options = backend.transit_gateways[table.transit_gateway_id].options
    if options["DefaultRouteTablePropagation"] != "enable" or options["PropagationDefaultRouteTableId"] != table.id:
        return []
    return [
        {
            "destinationCidrBlock": block["cidr_block"], "state": "active", "type": "propagated",
            "transitGatewayAttachments": [{"resourceId": it.resource_id, "resourceType": "vpc", "transitGatewayAttachmentId": it.id}],
        }
        for it in backend.transit_gateway_attachments.values() if it.resource_type == "vpc" and it.transit_gateway_id == table.transit_gateway_id
        for block in backend.get_vpc(it.resource_id).get_cidr_block_association_set() if block["cidr_block"] not in table.routes
    ]


def seen_from(backend: Any, attachment: Any) -> Any:
    """moto keeps one object for both sides of a peering, and describes it as the requester sees it."""
    if attachment.resource_type != "peering" or attachment.transit_gateway_id in backend.transit_gateways:
        return attachment
    view = copy.copy(attachment)
    view.transit_gateway_id, view.resource_id = attachment.resource_id, attachment.transit_gateway_id
    view.transit_gateway_route_table = backend.transit_gateways[view.transit_gateway_id].default_route_table
    return view


def describe_attachments(original: Callable[..., Any], backend: Any, **named: Any) -> list[Any]:
    return [seen_from(backend, it) for it in original(backend, **named)]


def only(resource_type: str) -> Callable[..., list[Any]]:
    """moto lists attachments of all types, whichever type a call asks for."""
    return lambda original, backend, **named: [it for it in original(backend, **named) if it.resource_type == resource_type]


def search_transit_routes(call: Any) -> Any:
    filters, table = call._filters_from_querystring(), transit_table(call)
    routes = [with_current_state(call.ec2_backend, it) for it in table.routes.values()] + propagated_routes(call.ec2_backend, table)
    for name, values in filters.items():
        routes = [it for it in routes if passes_filter(it, name, values)]
    if routes and "route-search.longest-prefix-match" in filters:
        routes = [max(routes, key=lambda it: ipaddress.ip_network(it["destinationCidrBlock"]).prefixlen)]
    limit = int(call._get_param("MaxResults") or 1000)
    return ActionResult({"routeSet": routes[:limit], "additionalRoutesAvailable": len(routes) > limit})


def primary_public_ip(interface: Any) -> Any:
    """moto has one public address for each interface. An Elastic IP on a secondary address must not hide the instance's own."""
    return getattr(interface, "own_public_ip", None) or interface.public_ip


def associate_address(
    original: Callable[..., Any], backend: Any, instance: Any = None, eni: Any = None, address: str | None = None,
    allocation_id: str | None = None, reassociate: bool = False,
) -> Any:
    elastic = (backend.address_by_ip([address]) if address else backend.address_by_allocation([allocation_id]))[0]
    before = elastic.eni
    if eni is not None:
        on_secondary = REQUEST.get("PrivateIpAddress", eni.private_ip_address) != eni.private_ip_address
        eni.own_public_ip = primary_public_ip(eni) if on_secondary else None
    result = original(backend, instance, eni, address, allocation_id, REQUEST.get("AllowReassociation", "true") != "false")
    if before is not None and before is not elastic.eni:
        before.public_ip = None
    return result


def assign_private_addresses(
    original: Callable[..., Any], backend: Any, eni_id: str, private_ip_addresses: list[str] | None = None, secondary_ips_count: int | None = None,
) -> Any:
    interface = backend.get_network_interface(eni_id)
    for address in private_ip_addresses or []:
        if not contains(interface.subnet.cidr_block, address):
            raise EC2ClientError("InvalidParameterValue", f"Address {address} does not fall within the subnet's address range")
        for other in backend.enis.values():
            kept = [it for it in other.private_ip_addresses if it["PrivateIpAddress"] != address]
            if other is not interface and other.subnet is interface.subnet and kept != other.private_ip_addresses:
                if REQUEST.get("AllowReassignment", "false") != "true":
                    raise EC2ClientError("InvalidParameterValue", f"[{address}] is already assigned to another interface")
                other.private_ip_addresses[:] = kept
    return original(backend, eni_id, private_ip_addresses, secondary_ips_count)


def prepare_interfaces(original: Callable[..., Any], instance: Any, specifications: list[dict[str, Any]], **named: Any) -> None:
    original(instance, specifications, **named)
    for specification in specifications:
        if not instance.security_groups and int(specification["DeviceIndex"]) == 0:
            instance.security_groups = [instance.ec2_backend.get_security_group_from_id(it) for it in specification.get("Groups", [])]
        secondary = [it["PrivateIpAddress"] for it in specification.get("PrivateIpAddresses", []) if not it.get("Primary")]
        if secondary:
            instance.ec2_backend.assign_private_ip_addresses(instance.nics[int(specification["DeviceIndex"])].id, secondary)


def set_source_dest_check(instance: Any, value: bool) -> None:
    if hasattr(instance, "nics"):  # moto's constructor sets the default before there is an interface
        instance.nics[0].source_dest_check = value


def install() -> None:
    setattr(Route, "state", property(route_state))
    setattr(Route, "instance_id", property(route_instance))
    wrap(RouteTables, "create_route", create_route)
    wrap(RouteTables, "replace_route", replace_route)
    wrap(RouteTables, "delete_route", delete_route)
    setattr(TransitGatewayRouteTable, "create_transit_gateway_route", lambda call: write_transit_route(call, create=True))
    setattr(TransitGatewayRouteTable, "replace_transit_gateway_route", lambda call: write_transit_route(call, create=False))
    setattr(TransitGatewayRouteTable, "search_transit_gateway_routes", search_transit_routes)
    wrap(TransitGatewayRouteTable, "delete_transit_gateway_route", delete_transit_route)
    wrap(TransitGatewayAttachmentBackend, "describe_transit_gateway_attachments", describe_attachments)
    wrap(TransitGatewayAttachmentBackend, "describe_transit_gateway_vpc_attachments", only("vpc"))
    wrap(TransitGatewayAttachmentBackend, "describe_transit_gateway_peering_attachments", only("peering"))
    wrap(ElasticAddressBackend, "associate_address", associate_address)
    wrap(NetworkInterfaceBackend, "assign_private_ip_addresses", assign_private_addresses)
    wrap(Instance, "prep_nics", prepare_interfaces)
    setattr(Instance, "source_dest_check", property(lambda instance: instance.nics[0].source_dest_check, set_source_dest_check))
    setattr(Instance, "public_ip_address", property(lambda instance: primary_public_ip(instance.nics[0])))
