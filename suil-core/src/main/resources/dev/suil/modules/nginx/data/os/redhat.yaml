nginx:
  settings: {user: nginx}
