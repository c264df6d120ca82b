"""AWS_ENDPOINT_URL=http://127.0.0.1:PORT python3 topology.py: builds three regions in a stand-in for AWS, and prints their ids as JSON.

Each region has a VPC with a subnet, a route table and an instance in each of two zones, a subnet for clients, and a transit gateway
that is peered with the other two. The VIP is outside of every VPC. All route tables lead it to the first instance of region A,
which also has an Elastic IP.
"""

import itertools
import json
import os
import sys
from typing import Any

import boto3
from botocore.config import Config

REGIONS = {"A": "ap-northeast-1", "B": "ap-northeast-3", "C": "us-west-2"}
VIP = "10.99.0.10/32"

Region = dict[str, Any]


def client(service: str, key: str) -> Any:
    return boto3.client(
        service, region_name=REGIONS[key], endpoint_url=os.environ["AWS_ENDPOINT_URL"], aws_access_key_id="testing", aws_secret_access_key="testing",
        config=Config(retries={"max_attempts": 1, "mode": "standard"}, connect_timeout=3))


def named(kind: str, name: str) -> list[dict[str, Any]]:
    return [{"ResourceType": kind, "Tags": [{"Key": "Name", "Value": name}]}]


def build_region(key: str, number: int) -> Region:
    ec2 = client("ec2", key)
    vpc = ec2.create_vpc(CidrBlock=f"10.{number}.0.0/16", TagSpecifications=named("vpc", f"vpc-{key}"))["Vpc"]["VpcId"]
    zones = [zone["ZoneName"] for zone in ec2.describe_availability_zones()["AvailabilityZones"]][:2]
    ec2.create_subnet(VpcId=vpc, CidrBlock=f"10.{number}.9.0/24", AvailabilityZone=zones[0])
    internet = ec2.create_internet_gateway()["InternetGateway"]["InternetGatewayId"]
    ec2.attach_internet_gateway(InternetGatewayId=internet, VpcId=vpc)
    [main_table] = ec2.describe_route_tables(Filters=[{"Name": "vpc-id", "Values": [vpc]}, {"Name": "association.main", "Values": ["true"]}])["RouteTables"]
    image = ec2.describe_images(Owners=["amazon"])["Images"][0]["ImageId"]
    region: Region = {
        "region": REGIONS[key], "vpc": vpc, "azs": zones, "rtb_main": main_table["RouteTableId"],
        "subnets": [], "rtbs": [], "instances": [], "enis": [], "ips": [],
    }
    for index, zone in enumerate(zones, 1):
        subnet = ec2.create_subnet(
            VpcId=vpc, CidrBlock=f"10.{number}.{index}.0/24", AvailabilityZone=zone,
            TagSpecifications=named("subnet", f"sub-{key}{index}"))["Subnet"]["SubnetId"]
        table = ec2.create_route_table(VpcId=vpc, TagSpecifications=named("route-table", f"rtb-{key}{index}"))["RouteTable"]["RouteTableId"]
        ec2.associate_route_table(RouteTableId=table, SubnetId=subnet)
        ec2.create_route(RouteTableId=table, DestinationCidrBlock="0.0.0.0/0", GatewayId=internet)
        address = f"10.{number}.{index}.10"
        instance = ec2.run_instances(
            ImageId=image, MinCount=1, MaxCount=1, InstanceType="t3.micro", SubnetId=subnet, PrivateIpAddress=address,
            TagSpecifications=named("instance", f"node-{key}{index}"))["Instances"][0]["InstanceId"]
        interface = ec2.describe_instances(InstanceIds=[instance])["Reservations"][0]["Instances"][0]["NetworkInterfaces"][0]["NetworkInterfaceId"]
        ec2.modify_network_interface_attribute(NetworkInterfaceId=interface, SourceDestCheck={"Value": False})
        for field, value in {"subnets": subnet, "rtbs": table, "instances": instance, "enis": interface, "ips": address}.items():
            region[field].append(value)
    gateway = ec2.create_transit_gateway(
        Options={"AmazonSideAsn": 64512 + number}, TagSpecifications=named("transit-gateway", f"tgw-{key}"))["TransitGateway"]
    region["tgw"] = gateway["TransitGatewayId"]
    region["tgw_rtb_default"] = gateway["Options"]["AssociationDefaultRouteTableId"]
    region["tgw_vpc_att"] = ec2.create_transit_gateway_vpc_attachment(
        TransitGatewayId=region["tgw"], VpcId=vpc, SubnetIds=region["subnets"],
        TagSpecifications=named("transit-gateway-attachment", f"att-{key}"))["TransitGatewayVpcAttachment"]["TransitGatewayAttachmentId"]
    return region


def add_elastic_ip(region: Region) -> None:
    ec2 = client("ec2", "A")
    address = ec2.allocate_address(Domain="vpc")
    ec2.associate_address(AllocationId=address["AllocationId"], NetworkInterfaceId=region["enis"][0])
    region["eip"], region["eip_alloc"] = address["PublicIp"], address["AllocationId"]


def peer(regions: dict[str, Region], requester: str, accepter: str) -> str:
    attachment: str = client("ec2", requester).create_transit_gateway_peering_attachment(
        TransitGatewayId=regions[requester]["tgw"], PeerTransitGatewayId=regions[accepter]["tgw"], PeerRegion=REGIONS[accepter],
        PeerAccountId=client("sts", requester).get_caller_identity()["Account"])["TransitGatewayPeeringAttachment"]["TransitGatewayAttachmentId"]
    client("ec2", accepter).accept_transit_gateway_peering_attachment(TransitGatewayAttachmentId=attachment)
    for key in (requester, accepter):
        ec2 = client("ec2", key)
        try:
            ec2.associate_transit_gateway_route_table(TransitGatewayRouteTableId=regions[key]["tgw_rtb_default"], TransitGatewayAttachmentId=attachment)
        except ec2.exceptions.ClientError as error:
            if error.response["Error"]["Code"] != "Resource.AlreadyAssociated":  # with the default route table
                raise
    return attachment


def route_vip(key: str, region: Region, peerings: dict[str, str]) -> None:
    ec2 = client("ec2", key)
    target = {"NetworkInterfaceId": region["enis"][0]} if key == "A" else {"TransitGatewayId": region["tgw"]}
    for table in (region["rtb_main"], *region["rtbs"]):
        ec2.create_route(RouteTableId=table, DestinationCidrBlock=VIP, **target)
    ec2.create_transit_gateway_route(
        TransitGatewayRouteTableId=region["tgw_rtb_default"], DestinationCidrBlock=VIP,
        TransitGatewayAttachmentId=region["tgw_vpc_att"] if key == "A" else peerings["A" + key])


def main() -> None:
    if not os.environ.get("AWS_ENDPOINT_URL"):
        sys.exit("topology.py builds in a stand-in, never in AWS. Set AWS_ENDPOINT_URL to the stand-in's address.")
    regions = {key: build_region(key, number) for number, key in enumerate(REGIONS, 10)}
    add_elastic_ip(regions["A"])
    peerings = {first + second: peer(regions, first, second) for first, second in itertools.combinations(REGIONS, 2)}
    for key, region in regions.items():
        route_vip(key, region, peerings)
    print(json.dumps({"vip": VIP, "regions": regions, "peering": peerings}, indent=1))


if __name__ == "__main__":
    main()
