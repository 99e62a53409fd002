services:
  template: {image: registry.example.com/shop:1.4, stop_signal: KILL}
