site:
  names:
    - common
    - web
  databases:
    - 192.0.2.7
  port: 80
  password: sha256:5ee7d5836479d2a38dbd356b8bf9e8f4dbc0a1f9d78e430e45cf7f6a9913a5c5
greeting:
  text: Hello
