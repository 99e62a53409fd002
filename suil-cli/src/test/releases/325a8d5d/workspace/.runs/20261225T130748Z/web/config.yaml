site:
  names:
    - common
    - web
  databases:
    - 192.0.2.7
  port: 80
  password: sha256:d6df2752c1583038ee9ddb54882826ecc5d4db31c5be50c527e7b1a96db339c9
greeting:
  text: Hello
