modules: [shop]
