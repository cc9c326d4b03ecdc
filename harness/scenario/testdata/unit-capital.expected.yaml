error: unit-capital.input.yaml:13:11: steady_state.within: "1M" is not a duration; expected a duration such as "30s" or "1m30s", or a multiple of a timer such as "3x node_monitor_grace_period"
