error: count-word.input.yaml:9:12: topology.workers: "two" is not a whole number; expected a whole number from 0 to 2000
