#!/usr/bin/env python3
"""Keeps a ConfigMap with the text of each Greeting. It needs only kopf."""

import json
import ssl
import urllib.request
from pathlib import Path
from typing import Any

import kopf

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")


def apply(config_map: dict[str, Any]) -> None:
    metadata = config_map["metadata"]
    path = f"/api/v1/namespaces/{metadata['namespace']}/configmaps/{metadata['name']}"
    request = urllib.request.Request(
        f"https://kubernetes.default.svc{path}?fieldManager=greeter&force=true",
        method="PATCH",
        data=json.dumps(config_map).encode(),
        headers={
            "Authorization": f"Bearer {(ACCOUNT / 'token').read_text()}",
            "Content-Type": "application/apply-patch+yaml",
        },
    )
    trust = ssl.create_default_context(cafile=ACCOUNT / "ca.crt")
    try:
        urllib.request.urlopen(request, context=trust, timeout=10).close()
    except OSError as error:
        raise kopf.TemporaryError(str(error), delay=1) from error


@kopf.on.create("greetings")
@kopf.on.update("greetings")
@kopf.on.resume("greetings")
def greet(body: kopf.Body, **_: Any) -> None:
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "data": dict(body.spec)}
    kopf.adopt(config_map, owner=body, strict=True)
    apply(config_map)


if __name__ == "__main__":
    kopf.configure()
    kopf.run(clusterwide=True, standalone=True)
