error: amount-word.input.yaml:14:16: steady_state.nodes_ready: "most" is not an amount; expected all, or a whole number from 0 to 50000
