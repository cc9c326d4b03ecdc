error: count-hexadecimal.input.yaml:9:12: topology.workers: "0x2" is not a whole number; expected a whole number from 0 to 2000
