description: Time synchronization with network time servers
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04, redhat/9, redhat/10, fedora]
facts:
  container: {command: systemd-detect-virt --container}
vars:
  redhat: '{{ os.family == "redhat" }}'
  unit: '{{ redhat ? "chronyd" : "chrony" }}'
  zone: '{{ not redhat ? "debian." : os.distribution in ["rhel", "centos", "fedora", "rocky", "almalinux"] ? os.distribution ~ "." : "" }}'
  pool: '{{ os.distribution == "ubuntu" ? "ntp.ubuntu.com" : "2." ~ zone ~ "pool.ntp.org" }}'
  drift: '{{ redhat and settings.driftfile == "/var/lib/chrony/chrony.drift" ? {"driftfile": "/var/lib/chrony/drift"} : {} }}'
resources:
  - package: chrony
  - file: '{{ redhat ? "/etc/chrony.conf" : "/etc/chrony/chrony.conf" }}'
    content: |
      {{ servers ? (servers | lines("server {value} iburst")) : "pool " ~ pool ~ " iburst" }}
      {{ settings | merge(drift) | lines("{key} {value}") }}
    validate: chronyd -p -f %s
    notify: "restart {{ unit }}"
  - service: "{{ unit }}"
    enabled: yes
    # A container uses the clock of its host.
    running: '{{ facts.container ? "" : "yes" }}'
  - assert: chronyd answers
    command: |
      {% if facts.container %}
      systemctl -q is-active {{ unit }} || exit 0
      {% endif %}
      {% if "bindcmdaddress" in settings %}
      ! systemctl is-active {{ unit }} | grep -vx active
      {% else %}
      chronyc -n tracking
      {% endif %}
