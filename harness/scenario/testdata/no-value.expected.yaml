error: no-value.input.yaml:9:3: topology.workers: has no value; expected a whole number from 0 to 2000
