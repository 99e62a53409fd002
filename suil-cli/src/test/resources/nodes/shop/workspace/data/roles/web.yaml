modules: [app, nginx]
app:
  apps:
    shop:
      version: 1
      url: file:///srv/shop-{version}.tar.gz
      packages: [python3]
      command: python3 shop.py
      environment: {DATABASE_PASSWORD: Sesame-postgresql}
      health: http://127.0.0.1:8080/health
      timers:
        report: {command: touch /var/lib/app/shop/report, schedule: daily}
nginx:
  sites:
    shop.example.com: {proxy: 127.0.0.1:8080}
