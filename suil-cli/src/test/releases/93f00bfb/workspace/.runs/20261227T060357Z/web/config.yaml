site:
  names:
    - common
    - web
  databases:
    - 192.0.2.7
  port: 80
  password: sha256:2b0d0da079803591364931cff3b4c845855aa3f00d5030e912f7ce10c2606269
greeting:
  text: Hello
