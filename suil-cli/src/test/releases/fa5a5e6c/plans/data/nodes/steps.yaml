role: steps
