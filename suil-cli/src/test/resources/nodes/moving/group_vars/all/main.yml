domain: example.com
operators: [bob, eve]
pem: /etc/nginx/site.pem
