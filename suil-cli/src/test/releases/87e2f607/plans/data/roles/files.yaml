modules: [files]
