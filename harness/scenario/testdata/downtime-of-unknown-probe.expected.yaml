error: downtime-of-unknown-probe.input.yaml:25:23: expect.downtime_max.web: is not a probe; expected the `name` of one of the probes
