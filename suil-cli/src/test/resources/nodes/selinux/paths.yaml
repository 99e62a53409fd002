# Every type that creates paths, at paths whose label is not that of their folder.
resources:
  - {user: ann, shell: /bin/bash}
  - {authorized_key: ann, key: "KEY"}
  - {known_host: git.example.com, user: ann, key: "KEY"}
  - {known_host: git.example.com, key: "KEY"}
  - {user: shop, home: /var/www/shop}
  - {directory: /home/ann/public_html/pictures, owner: ann}
  - {directory: /srv/www/site/static}
  - {file: /srv/www/site/index.html, content: page}
  - {file: /etc/ssh/ssh_host_spare_key, content: key, mode: "0600"}
  - {file: /etc/hosts.deny.spare, content: one}
  - {file: /etc/resolv.conf.spare, content: two}
  - {line: /etc/exports, text: "# none", create: true}
  - {block: /etc/aliases, content: "# none", create: true}
  - {link: /srv/gallery2, target: /srv/www}
  - {archive: /opt/shop, url: "file:///root/app.tar.gz"}
  - {git: /opt/tools, repository: "file:///root/source"}
  - {cron: report, schedule: "0 3 * * *", command: "true"}
  - {certificate: /etc/ssh/site.pem, self_signed: www.example.com, key: /etc/ssh/ssh_host_site_key}
  - {mount: /srv/git/data, device: /dev/vdb, type: ext4, mounted: true}
  - {command: "fallocate -l 8M /var/swap && chmod 600 /var/swap && mkswap /var/swap", creates: /var/swap}
  - {mount: /var/swap, type: swap, mounted: true}
  - {sysctl: vm.swappiness, value: 17}
  - {timezone: Europe/Dublin}
  - {firewall: ssh, ports: 22}
  - {firewall: default, policy: drop}
  # This loads the kernel module of the next setting.
  - {sysctl: net.netfilter.nf_conntrack_max, value: 123456}
  # These keep their labels.
  - {file: /srv/custom/file, content: new}
  - {line: /srv/custom/edited, text: new}
  - {link: /srv/custom/link, target: edited}
  - {archive: /srv/custom/app, url: "file:///root/app.tar.gz"}
  - {known_host: git.example.com, user: admin, key: "KEY"}
  - {file: /srv/shared/new, content: new}
  - {command: "touch /srv/custom/own && chcon -t httpd_sys_content_t /srv/custom/own", creates: /srv/custom/own}
