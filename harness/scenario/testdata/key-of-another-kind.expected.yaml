error: key-of-another-kind.input.yaml:19:5: faults[0].process: is not a key here; expected one of name, at, after, when, latest, optional, kind, target, addresses, during, duration, until_recovered
