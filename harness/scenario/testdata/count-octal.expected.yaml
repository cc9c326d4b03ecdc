error: count-octal.input.yaml:9:12: topology.workers: "030" has a leading zero; expected a whole number from 0 to 2000
