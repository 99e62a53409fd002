dependencies: [{role: ground}]
