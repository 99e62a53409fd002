modules: [steps]
