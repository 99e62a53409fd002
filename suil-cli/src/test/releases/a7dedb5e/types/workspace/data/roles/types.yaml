modules: [types]
