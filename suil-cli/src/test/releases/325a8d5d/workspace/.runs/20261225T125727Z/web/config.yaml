site:
  names:
    - common
    - web
  databases:
    - 192.0.2.7
  port: 80
  password: sha256:c260e1ae4adf2a01f9d05e732c53965694532d8780bb7a9c2af70650988740da
greeting:
  text: Hello
