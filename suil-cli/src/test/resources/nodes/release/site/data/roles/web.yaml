modules: [app]
app:
  apps:
    shop:
      version: v1
      url: file:///srv/shop-{version}.tar.gz
      command: ./run web
      health: http://localhost:9000/
      before_switch:
        migrate: {command: ./run migrate, once: yes, reversible: yes}
      processes:
        worker: {command: ./run worker, grace: 1}
