error: when-unknown.input.yaml:22:11: faults[1].when: "pod_deleted" is unknown; expected a moment such as node_not_ready or CONTROLLER:STEP; docs/reference/scenario-language.md lists them
