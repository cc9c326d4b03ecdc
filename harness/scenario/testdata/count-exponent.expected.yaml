error: count-exponent.input.yaml:9:12: topology.workers: "2e0" is not a whole number; expected a whole number from 0 to 2000
