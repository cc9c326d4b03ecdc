#!/usr/bin/env bash
# kind_cluster.bash [CONFIG]: `./dev lab kind`. Runs in the lab.
set -euo pipefail
source kind-configs/lab/versions.bash

kind create cluster --name lab --image "$SKIDPAD_NODE_IMAGE" --config "${1:-kind-configs/separated-planes.yaml}"
kind load docker-image --name lab "$skidpad_image"
kubectl wait nodes --all --for condition=Ready --timeout 5m
echo "try: ./dev lab exec skidpad run kubelet-crash --driver kind --cluster lab"
