description: A firewall that drops everything except the ports in the data
facts:
  ssh: {command: "sshd -T | sed -n 's/^port //p'", output: lines}
resources:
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
    ports: "{{ open.ssh.ports | default(facts.ssh) | default(22) }}"
    from: "{{ open.ssh.from }}"
  - firewall: default
    policy: "{{ policy }}"
