site:
  names:
    - common
    - web
  databases:
    - 192.0.2.7
  port: 80
  password: sha256:cc98e000c1287d391170c66f20d2e63b3c8ceb31d852982c37bfced62c654307
greeting:
  text: Hello
