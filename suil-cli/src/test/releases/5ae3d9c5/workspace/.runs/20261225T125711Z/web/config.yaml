site:
  names:
    - common
    - web
  databases:
    - "192.0.2.7"
  port: 80
  password: "sha256:71a7009b8b13fb2aa41a19d54fa33464468e4bbb8e9bca4ec03fb80fc1570ea1"
greeting:
  text: Hello
