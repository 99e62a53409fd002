modules:
  app: {builtin: true}
  haproxy: {builtin: true}
