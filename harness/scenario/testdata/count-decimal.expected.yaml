error: count-decimal.input.yaml:9:12: topology.workers: "2.5" is not a whole number; expected a whole number from 0 to 2000
