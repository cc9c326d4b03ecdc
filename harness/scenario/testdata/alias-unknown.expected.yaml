error: alias-unknown.input.yaml:13:11: document: is not valid YAML: the referenced anchor is not defined; expected valid YAML
