error: unclosed-list.input.yaml:24:7: document: is not valid YAML: end of sequence flow not found; expected valid YAML
