modules: {nginx: {builtin: true}, redis: {builtin: true}}
