error: map-for-count.input.yaml:9:12: topology.workers: is a map; expected a whole number from 0 to 2000
