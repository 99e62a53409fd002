# Ansible's facts that a drafted module computes under 'vars'.

any:
  ansible_lsb:
    id: "{{ ansible_distribution }}"
    codename: "{{ ansible_distribution_release }}"
    release: "{{ ansible_distribution_version }}"
    major_release: "{{ ansible_distribution_major_version }}"
  ansible_python: {executable: /usr/bin/python3, version: {major: 3}}
  ansible_userspace_bits: "{{ '64' if '64' in ansible_architecture or ansible_architecture == 's390x' else '32' }}"
  ansible_virtualization_role: "{{ 'host' if host.virtualisation == 'none' else 'guest' }}"
  ansible_virtualization_type: >-
    {{ {'none': 'NA', 'qemu': 'kvm', 'amazon': 'kvm', 'google': 'kvm', 'vmware': 'VMware', 'microsoft': 'VirtualPC', 'oracle': 'virtualbox',
    'lxc-libvirt': 'lxc', 'systemd-nspawn': 'container'}.get(host.virtualisation, host.virtualisation) }}

# On the family debian.
debian:
  ansible_selinux: {status: disabled}

# In a play that runs as root.
root:
  ansible_user_id: root
  ansible_user_dir: /root
  ansible_user_uid: 0
  ansible_user_gid: 0

# These read a fact of the module. A host that suil builds may have no Python.
read:
  ansible_python_version:
    value: "{{ facts.python_version or '3' }}"
    fact: {command: [python3, -c, "import platform; print(platform.python_version())"]}
  ansible_fips:
    value: "{{ facts.fips == '1' }}"
    fact: {command: [cat, /proc/sys/crypto/fips_enabled]}
  ansible_apparmor:
    value: {status: "{{ 'enabled' if facts.apparmor else 'disabled' }}"}
    fact: {path: /sys/kernel/security/apparmor}
