"""Patches moto 5.2.1 where its Route 53 differs from AWS: a hosted zone that is created with a VPC is private."""

from collections.abc import Callable
from typing import Any

from moto.route53.responses import Route53

from ec2_fixes import wrap


def get_bool_param(original: Callable[..., Any], call: Any, name: str, *default: Any, **named: Any) -> Any:
    if name == "HostedZoneConfig.PrivateZone" and call._get_param("VPC.VPCId"):
        return True
    return original(call, name, *default, **named)


def install() -> None:
    wrap(Route53, "_get_bool_param", get_bool_param)
