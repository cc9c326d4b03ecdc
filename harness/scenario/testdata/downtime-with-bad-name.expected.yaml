error: downtime-with-bad-name.input.yaml:25:18: expect.downtime_max."Web!": is not a key here; expected the name of a probe, or a subject such as StatefulSet/db
