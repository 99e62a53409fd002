postgresql: {version: 18}
