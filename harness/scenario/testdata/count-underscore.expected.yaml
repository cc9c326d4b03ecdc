error: count-underscore.input.yaml:9:12: topology.workers: "1_0" is not a whole number; expected a whole number from 0 to 2000
