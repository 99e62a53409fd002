site:
  names:
    - common
    - web
  databases:
    - 192.0.2.7
  port: 80
  password: sha256:ffb9468ce30b025df9bd0db685b8c9e35c3d14db85a7e0a15389173b18ff43f6
greeting:
  text: Hello
