modules: [keys]
