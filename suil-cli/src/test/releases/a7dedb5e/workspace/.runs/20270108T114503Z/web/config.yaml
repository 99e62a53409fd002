site:
  names:
    - common
    - web
  databases:
    - 192.0.2.7
  port: 80
  password: sha256:8a96de8a0547f9281e9dbfc8d4abed8309b63d9a8af129e02260ceeb15fe3c85
greeting:
  text: Hello
