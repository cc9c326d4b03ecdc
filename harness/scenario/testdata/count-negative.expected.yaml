error: count-negative.input.yaml:9:12: topology.workers: "-2" is negative; expected a whole number from 0 to 2000
