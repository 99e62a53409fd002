description: Time synchronization with network time servers
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04]
facts:
  container: {command: systemd-detect-virt --container}
resources:
  - package: chrony
  - file: /etc/chrony/chrony.conf
    content: |
      {{ servers ? (servers | lines("server {value} iburst")) : "pool 2.debian.pool.ntp.org iburst" }}
      {{ settings | lines("{key} {value}") }}
    validate: chronyd -p -f %s
    notify: restart chrony
  - service: chrony
    enabled: yes
    # A container uses the clock of its host.
    running: '{{ facts.container ? "" : "yes" }}'
  - assert: chronyd answers
    command: |
      {% if facts.container %}
      systemctl -q is-active chrony || exit 0
      {% endif %}
      {% if "bindcmdaddress" in settings %}
      ! systemctl is-active chrony | grep -vx active
      {% else %}
      chronyc -n tracking
      {% endif %}
