#!/usr/bin/env python3
"""Keeps a ConfigMap with the text of each Greeting. It needs only kopf."""

import json
import ssl
import urllib.request
from pathlib import Path
from typing import Any

import kopf

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")


def patch(path: str, form: str, body: dict[str, Any]) -> None:
    request = urllib.request.Request(
        f"https://kubernetes.default.svc{path}",
        method="PATCH",
        data=json.dumps(body).encode(),
        headers={
            "Authorization": f"Bearer {(ACCOUNT / 'token').read_text()}",
            "Content-Type": f"application/{form}",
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
    place = f"namespaces/{body.meta.namespace}"
    patch(
        f"/api/v1/{place}/configmaps/{body.meta.name}?fieldManager=greeter&force=true",
        "apply-patch+yaml",
        config_map,
    )
    if body.status.get("text") != body.spec["text"]:
        # The version keeps it from writing to a newer Greeting of the same name.
        version = {"resourceVersion": body.meta["resourceVersion"]}
        patch(
            f"/apis/example.com/v1/{place}/greetings/{body.meta.name}/status",
            "merge-patch+json",
            {"metadata": version, "status": {"text": body.spec["text"]}},
        )


if __name__ == "__main__":
    kopf.configure()
    kopf.run(clusterwide=True, standalone=True)
