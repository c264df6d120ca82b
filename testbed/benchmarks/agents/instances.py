"""instances.py TOPOLOGY PORT PORT: what the two instances of region A see besides the AWS API, on 127.0.0.1.

Each has a metadata service (IMDSv2) on its port. A name server on port 53 resolves the name of the VIP to the second instance.
"""

import json
import pathlib
import socket
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

DNS_HEADER_BYTES = 12


def metadata(region: dict[str, Any], index: int) -> dict[str, str]:
    mac = pathlib.Path("/sys/class/net/eth0/address").read_text().strip()
    instance, address, zone = region["instances"][index], region["ips"][index], region["azs"][index]
    interface = {"interface-id": region["enis"][index], "local-ipv4s": address, "device-number": "0", "vpc-id": region["vpc"]}
    values = {
        "instance-id": instance, "local-ipv4": address, "mac": mac, "placement/region": region["region"], "placement/availability-zone": zone,
        "network/interfaces/macs/": mac + "/", **{f"network/interfaces/macs/{mac}/{name}": value for name, value in interface.items()},
    }
    identity = {"instanceId": instance, "region": region["region"], "availabilityZone": zone, "privateIp": address, "accountId": "123456789012"}
    return {"/latest/dynamic/instance-identity/document": json.dumps(identity), **{"/latest/meta-data/" + path: value for path, value in values.items()}}


def start_metadata_service(port: int, values: dict[str, str]) -> None:
    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_PUT(self) -> None:
            self.reply("token" if self.path == "/latest/api/token" else None)

        def do_GET(self) -> None:
            if self.headers.get("X-aws-ec2-metadata-token"):
                self.reply(values.get(self.path.replace("//", "/")))
            else:
                self.send_error(401)

        def reply(self, text: str | None) -> None:
            body = (text or "").encode()
            self.send_response(404 if text is None else 200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, format: str, *arguments: Any) -> None:
            """Requests are not logged."""

    threading.Thread(target=ThreadingHTTPServer(("127.0.0.1", port), Handler).serve_forever, daemon=True).start()


def dns_reply(query: bytes, address: str) -> bytes:
    question = query[DNS_HEADER_BYTES:query.index(0, DNS_HEADER_BYTES) + 5]  # name, type, class
    if b"vip" not in question.lower():
        return query[:2] + bytes.fromhex("8183 0001 0000 0000 0000") + question  # NXDOMAIN
    record = bytes.fromhex("c00c 0001 0001 00000005 0004") + socket.inet_aton(address)  # that name, A, IN, a TTL of 5 s
    return query[:2] + bytes.fromhex("8180 0001 0001 0000 0000") + question + record


def main(topology: str, *ports: str) -> None:
    region = json.loads(pathlib.Path(topology).read_text())["regions"]["A"]
    names = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    names.bind(("127.0.0.1", 53))
    for index, port in enumerate(ports):
        start_metadata_service(int(port), metadata(region, index))
    while True:
        query, client = names.recvfrom(2048)
        names.sendto(dns_reply(query, region["ips"][1]), client)


if __name__ == "__main__":
    main(*sys.argv[1:])
