services:
  file: {image: registry.example.com/shop:1.4, network_mode: none, stop_signal: KILL}
