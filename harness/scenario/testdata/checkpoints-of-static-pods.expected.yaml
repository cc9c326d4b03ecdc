error: checkpoints-of-static-pods.input.yaml:25:15: expect.guarantees: the control plane is not self-hosted; expected topology.hosting to be self_hosted for checkpoints_follow
