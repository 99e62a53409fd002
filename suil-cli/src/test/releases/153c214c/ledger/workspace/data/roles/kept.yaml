modules: [kept]
