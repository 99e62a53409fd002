description: A validating DNS resolver for this host, or for a network
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04]
facts:
  resolved: {service: systemd-resolved}
  resolved_socket: {service: systemd-resolved-varlink.socket}
  dhclient: {path: /etc/dhcp/dhclient-enter-hooks.d}
  dhcpcd: {path: /etc/dhcpcd.conf}
  search: {command: [sed, -n, "s/^search //p", /etc/resolv.conf]}
vars:
  others: "{{ allow | without(['127.0.0.1', '::1']) }}"
  everywhere: "{{ others and not settings.get('interface') }}"
  after_resolved: "{{ facts.resolved and settings.port | string == '53' }}"
  has_secret: "{{ (settings | json) is secret }}"
resources:
  - package: [unbound, dns-root-data, ca-certificates, bind9-dnsutils]
  # unbound opens its ports only at startup.
  - file: /etc/unbound/unbound.conf.d/listen.conf
    template: listen.conf
    mode: "0644"
    notify: restart unbound
  - file: /etc/unbound/unbound.conf.d/resolver.conf
    template: resolver.conf
    group: '{{ "unbound" if has_secret }}'
    mode: '{{ "0640" if has_secret else "0644" }}'
    validate: unbound-checkconf %s
    notify: reload unbound
  - service: unbound
    running: yes
    enabled: yes
  - run_handlers: yes
  # An interface can name another port.
  - when: not settings.get("interface")
    assert: unbound listens on its port
    unit: unbound
    listens: "{{ settings.port }}"

  # Another port means that another program answers the host's queries.
  - when: settings.port | string == "53"
    resources:
      - file: /etc/resolv.conf
        template: resolv.conf
        mode: "0644"
        # The host must not lose name resolution, for example in a network that allows only its own resolvers.
        # systemd-resolved also answers from /etc/hosts, which proves nothing.
        validate: |
          getent -s files ahosts deb.debian.org >/dev/null || ! getent -s dns ahosts deb.debian.org >/dev/null ||
          dig @$(sed -n 's/^nameserver //p' %s) deb.debian.org | grep -q 'status: NOERROR' || {
            echo "unbound cannot find deb.debian.org, but the present resolver can: set 'forward'" >&2
            exit 1
          }
      # These would replace the file again.
      - file: /etc/dhcp/dhclient-enter-hooks.d/resolv-conf
        when: facts.dhclient
        content: |
          make_resolv_conf() { :; }
      - line: /etc/dhcpcd.enter-hook
        when: facts.dhcpcd
        text: skip_hooks="$skip_hooks resolv.conf"
        create: yes
      # It tells systemd-resolved about unbound, and fails without that service.
      - service: unbound-resolvconf
        when: facts.resolved
        running: no
        enabled: no
      # Since systemd 258, these would start systemd-resolved again.
      - service: [systemd-resolved-varlink.socket, systemd-resolved-monitor.socket]
        when: facts.resolved and facts.resolved_socket
        running: no
        enabled: no
      # Its port would be in the way of a resolver for others.
      - service: systemd-resolved
        when: facts.resolved
        running: no
        enabled: no
  # Only now is port 53 free on all addresses.
  - file: /etc/unbound/unbound.conf.d/listen-everywhere.conf
    when: facts.resolved
    content: |
      server:
          interface-automatic: yes
    mode: "0644"
    absent: "{{ not (everywhere and after_resolved) }}"
    notify: restart unbound
