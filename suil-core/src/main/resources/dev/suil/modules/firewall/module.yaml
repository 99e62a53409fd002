description: A firewall that drops everything except the ports in the data
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04, redhat/9, redhat/10, fedora], others: warning}
facts:
  ssh:
    command: |
      sshd_settings={{ sshd_settings | sh }}
      {% include "ssh-ports.sh" +%}
    output: lines
vars:
  sshd_settings: "{% include 'suil/sshd-settings.sh' %}\n"
  unknown: '{{ (facts.ssh | default([]) | join(" ")) is match("error ") }}'
resources:
  - when: not open.ssh.ports and unknown
    assert: the ports of sshd are known
    that: no
    message: >-
      {{ facts.ssh | first | replace("error ", "") }}; correct the configuration of sshd, or set firewall.open.ssh.ports
  - package: nftables
  # Ports that are not in the data any more
  - directory: /etc/suil/firewall
    purge: yes
    notify: reload suil-firewall
  - each: open
    when: key != "ssh"
    firewall: "{{ key }}"
    ports: "{{ item.ports }}"
    protocol: "{{ item.protocol }}"
    from: "{{ item.from }}"
    absent: "{{ item.absent }}"
  # Always open, even without the module sshd
  - firewall: ssh
    ports: "{{ open.ssh.ports if open.ssh.ports is not empty else facts.ssh if facts.ssh and not unknown else 22 }}"
    from: "{{ open.ssh.from }}"
  - firewall: default
    policy: "{{ policy }}"
  - assert: the loaded rules accept the open ports
    command: |
      from=anyone
      {% include "in-force.sh" +%}
    message: "a packet must pass every firewall: open the port in the other one too, or switch that off"
  - assert: no other firewall limits the open ports
    command: |
      from=strangers
      {% include "in-force.sh" +%}
    optional: yes
