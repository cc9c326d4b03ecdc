error: amount-negative.input.yaml:14:16: steady_state.nodes_ready: "-1" is negative; expected all, or a whole number from 0 to 50000
