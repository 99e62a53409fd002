resources:
  - compose: shop
    folder: /srv/host/shop
    engine: podman
    content: |
      services:
        web: {image: "localhost/shop:1", restart: always}
