error: service-unknown.input.yaml:34:14: probes[0].service: "wep" is not a service of the workload, did you mean "web"?; expected the `service` of a deployment
