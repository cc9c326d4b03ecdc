error: bind-pod-to-static-pods.input.yaml:17:11: faults[0].kind: there is no checkpointer; expected topology.hosting to be self_hosted
