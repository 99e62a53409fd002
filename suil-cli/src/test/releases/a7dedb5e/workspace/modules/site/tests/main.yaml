a new node runs the handler:
  config: {port: 80, password: none, names: [a], databases: [b]}
  want: {handlers: [count]}
