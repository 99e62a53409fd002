postgresql: {version: 16}
