description: A web server for files, applications and redirects, with TLS
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04], others: warning}
facts:
  in_use: {command: "{% include 'in-use.sh' %}\n"}
vars:
  account: '{{ "nginx" if os.family == "redhat" and settings.user == "www-data" else [(settings | mandatory).user] | lines }}'
  # The policy of SELinux does not let nginx raise its own limit, so systemd does it.
  file_limit: '{{ settings.worker_rlimit_nofile | default("") if os.family == "redhat" else "" }}'
  proxies: >-
    {% for site in sites.values() if not site.absent %}{{ "yes" if site.proxy }}
    {%- for path in site.paths.values() %}{{ "yes" if path.proxy }}{% endfor %}{% endfor %}
  encrypted: >-
    {% for name, site in sites.items() if site.tls and not site.absent %}
    {{ ([name] + site.names) | join(" ") }}
    {% endfor %}
  domains: |-
    {% for name, site in sites.items() if site.tls == "acme" and not site.absent %}
    {{ ([name] + site.names) | join(" ") }}
    {% endfor %}
  # The sites that work today, and would stop working without their first certificate.
  switching: >-
    {% for name, site in sites.items() if site.tls == "acme" and not site.absent %}
    {%- set served = facts.in_use | default("", true) | split("\n") %}
    {{ name if ("/" ~ name) not in served and ([name] + site.names) | intersect(served) }}{% endfor %}
  certificates: /var/lib/dehydrated/certs
  certificate_checks: |
    {% include "suil/certificate-dates.sh" +%}
    {% include "other-names.sh" +%}
    {% include "wrong-certificate.sh" +%}
  # dehydrated renews a certificate about 30 days before it expires. After half of that time, something is wrong.
  renewal: '{{ acme.settings.get("RENEW_DAYS") }}'
  days: "{{ 14 if renewal is empty else [14, renewal | int(0) // 2] | min }}"
  port_filter: "sport = :{{ (ports | mandatory).http }} or sport = :{{ ports.https }}"
  cut: >-
    {% from "macros" import comments %}{{ comments(settings) }}
    {%- for site in sites.values() if not site.absent %}{{ comments(site.settings) }}
    {%- for path in site.paths.values() %}{{ comments(path.settings) }}{% endfor %}{% endfor %}
  cut_settings: |
    names={{ cut | split | unique(case_sensitive=true) | join(" ") | sh }}
    {% include "cut-settings.sh" +%}
  lost_limits: |
    declared={{ (settings.http or {}) | keys | merge(drop) | join(" ") | sh }}
    {% include "suil/wrote.sh" +%}
    {% include "lost-limits.sh" +%}
  lost_sites: |
    staying= absent=
    {% for name, site in sites.items() %}
    {% set list = "absent" if site.absent else "staying" %}
    {{ list }}="${{ list }} "{{ ([name] + site.names) | join(" ") | sh }}
    {% endfor %}
    {% include "suil/wrote.sh" +%}
    {% include "lost-sites.sh" +%}
resources:
  - risk: these sites leave the data, and another file serves them without their password or deny rule
    needs_review: yes
    command: |
      #jinja2: keep_trailing_newline: True
      opened=yes
      {{ lost_sites }}
  - risk: these sites leave the data, and are switched off
    command: |
      #jinja2: keep_trailing_newline: True
      opened=
      {{ lost_sites }}
  - risk: nginx.conf would lose a rule for access
    command: |
      {% include "suil/refuse.sh" +%}
      sh -c {{ lost_limits | sh }} | suil_refuse
  - risk: nginx would not read a setting to its end
    when: cut is not empty
    command: |
      {% include "suil/refuse.sh" +%}
      known=no sh -c {{ cut_settings | sh }} | suil_refuse
  # A secret certificate, or a host without openssl, leaves this to the check of the file.
  - each: sites
    when: item.tls is mapping and item.tls.key and not item.absent and item.tls.certificate is not secret
    risk: "clients would refuse the certificate of {{ key }}"
    command: |
      {% include "suil/refuse.sh" +%}
      {{ certificate_checks }}
      new={{ item.tls.certificate | regex_search("(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----") | default("", true) | sh }}
      wrong_certificate {{ [key] | merge(item.names) | sh }} | suil_refuse
  - risk: requests for unknown host names or for an IP address will get no answer. The default site stops working
    command: |
      {% include "suil/wrote.sh" +%}
      {% include "default-site.sh" +%}
  - risk: nginx.conf is replaced. What it has now is lost, unless it is in the data too
    command: |
      {% include "suil/wrote.sh" +%}
      {% include "edited-conf.sh" +%}
  - risk: >-
      sites that are not in the data get the module's settings and headers, such as Content-Security-Policy, and lose
      the host names that are in the data
    command: "{% include 'other-sites.sh' %}\n"

  # nginx does not notice every wrong key, and only once the files are in place.
  - each: sites
    when: item.tls is mapping and item.tls.key and not item.absent
    resources:
      - package: openssl
      - command: "{% include 'suil/key-matches.sh' %}\n"
        name: "check the key of {{ key }}"
        stdin: "{{ item.tls.certificate }}\n{{ item.tls.key }}"
        triggers: ["{{ item.tls.certificate }}", "{{ item.tls.key }}"]

  # The package enables nginx, which could then take the port from the other program at the next boot.
  - command: |
      echo "another program has a port of nginx; stop that program, or set other ports"
      ss -Hltnp {{ port_filter | sh }}
      exit 1
    name: refuse ports that are in use
    only_if: test ! -x /usr/sbin/nginx && ss -Hltn {{ port_filter | sh }} | grep -q .
  - package: nginx
  # The policy of SELinux lets nginx connect to no application.
  - selinux_boolean: httpd_can_network_connect
    when: os.family == "redhat" and proxies
    enabled: yes
  - directory: /etc/systemd/system/nginx.service.d
  - file: /etc/systemd/system/nginx.service.d/restart.conf
    content: |
      [Service]
      Restart=on-failure
      RestartSec=5
      {% if file_limit %}
      LimitNOFILE={{ file_limit }}
      {% endif %}
    notify: '{{ "restart" if file_limit else "reload" }} nginx'

  - each: sites
    when: item.owner and not item.absent
    directory: "{{ item.root }}"
    owner: "{{ item.owner }}"
    group: "{{ account | split | last }}"
    mode: "2755"

  - file: /etc/nginx/dh4096.pem
    source: dh4096.pem
  - directory: /etc/nginx/tls
    mode: "0700"
  - each: sites
    when: item.tls is mapping and item.tls.key and not item.absent
    notify: reload nginx
    resources:
      - file: "/etc/nginx/tls/{{ key }}.crt"
        content: "{{ item.tls.certificate }}"
        validate: |
          {{ certificate_checks }}
          new=$(cat %s)
          ! wrong_certificate {{ [key] | merge(item.names) | sh }} | grep . >&2
      - file: "/etc/nginx/tls/{{ key }}.key"
        content: "{{ item.tls.key }}"
        mode: "0600"
      # Warns before it expires.
      - certificate: "/etc/nginx/tls/{{ key }}.crt"
        days: 14
        optional: yes

  # nginx needs a certificate to start, and the authority needs nginx to issue one.
  - when: domains
    resources:
      - package: [dehydrated, bsdextrautils]
      - file: /etc/dehydrated/reload-nginx
        source: reload-nginx
        mode: "0755"
      - file: /etc/dehydrated/conf.d/nginx.sh
        template: dehydrated.sh
        mode: "0600"
      # Before the redirect to https, which browsers remember.
      - command: dehydrated --register --accept-terms
        name: reach the certificate authority
        when: switching is not empty
        triggers: "{{ [acme.directory] | merge(switching | split) }}"
      - each: sites
        when: item.tls == "acme" and not item.absent
        command: |
          umask 077
          mkdir -p {{ certificates }}/{{ key }} && cd {{ certificates }}/{{ key }} &&
          openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN={{ key }} \
            -keyout privkey.pem -out fullchain.pem
        name: "temporary certificate of {{ key }}"
        creates: "{{ certificates }}/{{ key }}/fullchain.pem"

  - file: /etc/nginx/nginx.conf
    template: nginx.conf
    owner: root
    group: root
    mode: "0640"
    validate: |
      ! sh -c {{ lost_limits | sh }} | grep . >&2 || exit 1
      new=%s
      {% include "test-conf.sh" +%}
    notify: reload nginx
  - link: /etc/nginx/sites-enabled/default
    absent: yes
    notify: reload nginx
  # After the test of nginx.conf: if it fails, the old configuration needs the old files.
  - directory: /etc/nginx/passwords
    mode: "0711"
    purge: yes
    notify: reload nginx
  - each: sites
    when: not item.absent
    resources:
      - each: item.paths
        when: item.users is defined
        file: "/etc/nginx/passwords/{{ outer.key }}{{ key | replace('/', '+') }}"
        template: passwords
        owner: root
        group: "{{ account | split | last }}"
        mode: "0640"
  - service: nginx
    running: yes
    enabled: yes
  - run_handlers: yes
  # Only now: if nginx rejects the change, the old configuration needs them.
  - each: sites
    when: item.absent
    file: ["/etc/nginx/tls/{{ key }}.crt", "/etc/nginx/tls/{{ key }}.key"]
    absent: yes
  - assert: nginx listens on its ports
    unit: nginx
    listens: ["{{ ports.http }}", "{{ ports.https }}"]
  - each: sites
    when: item.tls is mapping and item.tls.key and not item.absent
    assert: "the certificate of {{ key }} is for all its names"
    command: |
      {% include "other-names.sh" +%}
      ! other_names /etc/nginx/tls/{{ key }}.crt {{ [key] | merge(item.names) | sh }}
    message: clients refuse it for these names
    optional: yes
  - assert: no other site takes all requests to an address
    command: |
      ports='{{ ports.http }}|{{ ports.https }}'
      {% include "taken-addresses.sh" +%}
    message: the sites in the data do not answer there; remove the address from that line
    optional: yes
  - assert: nginx reads each setting to its end
    when: cut is not empty
    command: "! known=yes sh -c {{ cut_settings | sh }} | grep ."
    optional: yes

  - when: domains
    resources:
      # Without cert.pem, dehydrated gets a new certificate. nginx uses the old one until then.
      - each: sites
        when: item.tls == "acme" and not item.absent
        command: |
          cd {{ certificates }}/{{ key }}
          grep -sqxF {{ acme.directory | sh }} authority || rm -f cert.pem
          dehydrated --cron --accept-terms --domain {{ [key] | merge(item.names) | join(" ") | sh }} &&
          echo {{ acme.directory | sh }} >authority
        name: "certificate of {{ key }}"
        creates: "{{ certificates }}/{{ key }}/cert.pem"
        triggers: "{{ item.names | merge([acme.directory]) }}"
        optional: yes
      # If this fails, the old configuration comes back. A new site may wait until its name leads to this host.
      - each: switching | split
        wait_for: "the first certificate of {{ item }}"
        command: test -e {{ certificates }}/{{ item }}/cert.pem
        timeout: 1
      # The timer's failures reach nobody. The check comes first, because a dry run cannot know what a command leaves.
      - each: sites
        when: item.tls == "acme" and not item.absent
        optional: yes
        resources:
          - certificate: "{{ certificates }}/{{ key }}/fullchain.pem"
            days: "{{ days }}"
          - command: dehydrated --cron --accept-terms --domain {{ [key] | merge(item.names) | join(" ") | sh }}
            name: "renew the certificate of {{ key }}"
            only_if: >-
              cd {{ certificates }}/{{ key }} && test -e cert.pem &&
              ! openssl x509 -noout -checkend $(({{ days }} * 86400)) -in fullchain.pem
          # With another key, nginx would not start again.
          - command: |
              rm {{ certificates }}/{{ key }}/cert.pem
              dehydrated --cron --accept-terms --domain {{ [key] | merge(item.names) | join(" ") | sh }}
            name: "replace the certificate of {{ key }}, which has other names or another key"
            only_if: |
              {% include "other-names.sh" +%}
              cd {{ certificates }}/{{ key }} && test -e cert.pem && wanted=$(openssl x509 -noout -pubkey -in fullchain.pem) || exit
              [ "$wanted" != "$(openssl pkey -pubout -in privkey.pem)" ] ||
                other_names fullchain.pem {{ [key] | merge(item.names) | sh }}

  - file: /etc/dehydrated/domains.txt
    content: "{{ domains }}"
    absent: "{{ not domains }}"
  - when: domains
    resources:
      - file: /etc/systemd/system/dehydrated.service
        source: dehydrated.service
      - file: /etc/systemd/system/dehydrated.timer
        source: dehydrated.timer
      - service: dehydrated.timer
        running: yes
        enabled: yes
