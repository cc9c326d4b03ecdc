error: authority-too-short-lived.input.yaml:12:23: topology.authority_lifetime: expires before the certificates that it signs are renewed; expected at least three times topology.certificate_lifetime
