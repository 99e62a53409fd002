- apt: {name: nginx-light, install_recommends: no}
- template: {src: site.conf.j2, dest: /etc/nginx/conf.d/site.conf}
  notify: restart the server
