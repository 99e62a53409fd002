postgresql: {version: 14}
