"""aws-sim, as the machines' only AWS."""

import json
import re
import subprocess
import urllib.parse
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

REGION, VIP, EIP_NAME = "ap-northeast-1", "10.99.0.10", "chaos"


class SimulatedAws:
    def __init__(self, checkout: Path, address: str, seed: int, log: Path) -> None:
        with log.open("wb") as errors:
            command = [checkout / "ark", "aws-sim", f"--address={address}", f"--seed={seed}"]
            self._process = subprocess.Popen([str(word) for word in command], stdout=subprocess.PIPE, stderr=errors)
        assert self._process.stdout
        ready = json.loads(self._process.stdout.readline())
        self._endpoint: str = ready["endpoint"]
        self._vpc = ready["regions"][REGION]["main"]
        self._http = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        self._nodes = {instance["instance"]: name for name, instance in self._vpc["instances"].items()}
        self._eip = self._allocate_eip()

    def close(self) -> None:
        self._process.kill()
        self._process.wait()

    def environment(self, node: str) -> dict[str, str]:
        """A node that the topology does not have gets the client's instance; it never owns the VIP."""
        instance = self._vpc["instances"].get(node, self._vpc["instances"]["client"])
        return {"AWS_ENDPOINT_URL": self._endpoint, "AWS_EC2_METADATA_SERVICE_ENDPOINT": instance["imds"]}

    def tables(self) -> list[str]:
        return sorted(self._vpc["routeTables"].values())

    def create_table(self) -> str:
        return str(re.findall(r"rtb-\w+", self._ec2("CreateRouteTable", {"VpcId": self._vpc["vpc"]}))[0])

    def vip_holders(self) -> set[str]:
        """The nodes that get a packet for the VIP, from any subnet."""
        packets = (json.loads(self._ask("GET", f"/_sim/packet?region={REGION}&subnet={subnet}&to={VIP}")) for subnet in self._vpc["subnets"].values())
        return {self._nodes.get(packet["instance"], "no node") for packet in packets}

    def delete_route(self, table: str) -> None:
        self._ec2("DeleteRoute", {"RouteTableId": table, "DestinationCidrBlock": f"{VIP}/32"})

    def eip_holder(self) -> str:
        described = self._ec2("DescribeAddresses", {"AllocationId.1": self._eip})
        return next((name for instance, name in self._nodes.items() if instance in described), "no node")

    @contextmanager
    def second_eip(self) -> Iterator[None]:
        """With the same name as the first."""
        second = self._allocate_eip()
        yield
        self._ec2("ReleaseAddress", {"AllocationId": second})

    def _allocate_eip(self) -> str:
        tag = {"ResourceType": "elastic-ip", "Tag.1.Key": "Name", "Tag.1.Value": EIP_NAME}
        answer = self._ec2("AllocateAddress", {f"TagSpecification.1.{key}": value for key, value in tag.items()})
        return str(re.findall(r"eipalloc-\w+", answer)[0])

    def _ec2(self, action: str, parameters: dict[str, str]) -> str:
        return self._ask("POST", "/", urllib.parse.urlencode({"Action": action, "Version": "2016-11-15"} | parameters)).decode()

    @contextmanager
    def faulty(self, fault: dict[str, Any]) -> Iterator[None]:
        self._ask("POST", "/_sim/faults", json.dumps({"region": REGION} | fault))
        try:
            yield
        finally:
            self._ask("DELETE", "/_sim/faults")

    def _ask(self, method: str, path: str, body: str | None = None) -> bytes:
        signature = f"AWS4-HMAC-SHA256 Credential=any/20260101/{REGION}/ec2/aws4_request, SignedHeaders=host, Signature=0"
        request = urllib.request.Request(self._endpoint + path, body.encode() if body else None, {"Authorization": signature}, method=method)
        with self._http.open(request, timeout=60) as response:
            return bytes(response.read())
