packages: [curl]
pasts: [nginx-by-hand]
works: "curl -fsS -H 'Host: blog.example.com' http://127.0.0.1/ | grep blog"
steps:
  # The file that was written by hand stays, and has no password.
  - before: mkdir -p /var/site/admin; echo blog | tee /var/site/index.html >/var/site/admin/index.html
    role:
      modules: [nginx]
      nginx:
        sites:
          blog.example.com: {root: /var/site, paths: {/admin/: {users: {ann: hush-hush}}}}
          www.example.com: {root: /var/site}
          old.example.com: {root: /var/site}
    hides: [leave the data]
    holds: "curl -sS -H 'Host: blog.example.com' http://127.0.0.1/admin/ | grep 401"
  - role: &absent
      modules: [nginx]
      nginx: {sites: {blog.example.com: {absent: yes}}}
    plan:
      - "without their password or deny rule: blog.example.com (then served by /etc/nginx/sites-enabled/blog)"
      - "are switched off: old.example.com, www.example.com"
    exit: 1
  - role:
      modules: [nginx]
      nginx:
        sites:
          blog.example.com: {root: /var/site, paths: {/admin/: {users: {ann: hush-hush}}}}
          old.example.com: {absent: yes}
    plan: ["are switched off: www.example.com"]
    hides: ["off: old.example.com", without their password]
  # With its own password, the old file may take over.
  - before: |
      echo "ann:{PLAIN}hush-hush" >/etc/nginx/blog.passwords
      echo 'location /admin/ { auth_basic blog; auth_basic_user_file blog.passwords; }' >/etc/nginx/snippets/admin.conf
      sed -i 's|server_name blog.example.com;|&\n    include snippets/admin.conf;|' /etc/nginx/sites-enabled/blog
    role: *absent
    plan: ["are switched off: blog.example.com (then served by /etc/nginx/sites-enabled/blog)"]
  # It has no deny rule.
  - role:
      modules: [nginx]
      nginx: {sites: {blog.example.com: {root: /var/site, settings: {deny: 192.0.2.1}, paths: {/admin/: {users: {ann: hush-hush}}}}}}
  - role: *absent
    plan: ["without their password or deny rule: blog.example.com"]
    exit: 1
