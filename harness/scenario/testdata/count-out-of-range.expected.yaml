error: count-out-of-range.input.yaml:9:12: topology.workers: 2001 is out of range; expected a whole number from 0 to 2000
