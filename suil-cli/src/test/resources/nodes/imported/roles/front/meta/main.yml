dependencies: [ground]
