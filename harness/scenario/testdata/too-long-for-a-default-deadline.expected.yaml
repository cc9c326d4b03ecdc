error: too-long-for-a-default-deadline.input.yaml:1:1: deadline: is missing, and the other times are too long or too varied for a default; expected a duration such as "30m"
