services:
  web: {image: "localhost/shop:1", restart: always}
