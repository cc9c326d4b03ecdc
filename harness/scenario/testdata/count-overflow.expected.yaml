error: count-overflow.input.yaml:9:12: topology.workers: "4294967298" is out of range; expected a whole number from 0 to 2000
