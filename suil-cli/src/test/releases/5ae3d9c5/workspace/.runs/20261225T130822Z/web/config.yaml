site:
  names:
    - common
    - web
  databases:
    - "192.0.2.7"
  port: 80
  password: "sha256:e04763b1e8383c8a21af7f853ed16393772463f9f7c45f77beab3bfe587cdf9c"
greeting:
  text: Hello
