error: bootstrapper-of-static-pods.input.yaml:26:15: expect.guarantees: the control plane is not self-hosted; expected topology.hosting to be self_hosted for bootstrapper_exact
