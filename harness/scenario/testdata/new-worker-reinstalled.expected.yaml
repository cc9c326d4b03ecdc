error: new-worker-reinstalled.input.yaml:21:13: faults[0].target: was not created by skidpad; expected one of the initial workers, or another fault
