modules: [site]
