site:
  names:
    - common
    - web
  databases:
    - 192.0.2.7
  port: 80
  password: sha256:af9b3f75d16f8315d2801a4071b767b79d570ed6c6b87fd423842ab3a36a08aa
greeting:
  text: Hello
