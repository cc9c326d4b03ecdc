error: duration-with-comma.input.yaml:12:9: steady_state.hold: "5,5s" is not a duration; expected a duration such as "30s" or "1m30s", or a multiple of a timer such as "3x node_monitor_grace_period"
