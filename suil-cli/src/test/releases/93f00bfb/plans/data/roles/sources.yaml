modules: [sources]
