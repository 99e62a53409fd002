description: An SSH server that accepts only keys, and strong algorithms for server and client
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04, redhat/9, redhat/10, fedora]
facts:
  # The user that suil's next run logs in with; nothing if it runs on this host itself
  login: {command: 'echo "${SUIL_LOGIN:-${SUDO_USER:-${SSH_CONNECTION:+$(id -un)}}}"'}
  selinux: {path: /sys/fs/selinux/enforce}
  kept:
    command: |
      declared= drop=
      {% include "suil/wrote.sh" +%}
      {% include "os-login.sh" +%}
      {% include "kept.sh" +%}
      lines json <<END
      $(found)
      END
    output: json
  record: {path: /etc/ssh/sshd_config.kept}
  os_login:
    command: |
      {% include "os-login.sh" +%}
      [ ! -f /etc/ssh/sshd_config ] || [ ! -r /etc/ssh/sshd_config ] || exec </etc/ssh/sshd_config
      os_login
    output: json
  dialect: {command: "{% include 'dialect.sh' %}\n", output: lines}
vars:
  sshd_settings: "{% include 'suil/sshd-settings.sh' %}\n"
  reader: export sshd_settings={{ sshd_settings | sh }}
  unit: '{{ "sshd" if os.family == "redhat" else "ssh" }}'
  # On the Red Hat family, the system's crypto policy chooses the algorithms, unless the data has others than these.
  algorithms: {KexAlgorithms: "-diffie-hellman-*,ecdh-*", MACs: "-hmac-sha1*,umac-64*"}
  unused: >-
    {% if os.family == "redhat" %}DebianBanner
    {% for name, value in algorithms.items() %}{{ name if settings.get(name) == value }} {% endfor %}{% endif %}
  gssapi: '{{ client.get("GSSAPIAuthentication") }}'
  unused_by_client: >-
    {{ "GSSAPIAuthentication" if "lacks-gssapi" in facts.dialect | default([]) and (not gssapi or gssapi in ["no", "false"]) }}
    {% if os.family == "redhat" %}
    {% for name, value in algorithms.items() %}{{ name if client.get(name) == value }} {% endfor %}{% endif %}
  keywords: '{{ ["PermitRootLogin"] | merge(settings | keys) | unique(case_sensitive=true) | list }}'
  respelt: "{{ keywords | difference(keywords | unique | list) }}"
  switched_on: >-
    {% for scope in [settings] + (match.values() | list) %}{% for name, value in scope.items()
      if name | lower in ["passwordauthentication", "kbdinteractiveauthentication"] and (value ~ "") | lower in ["yes", "true", "on"]
    %}{{ name }} {% endfor %}{% endfor %}
  declared: |
    Port
    PermitRootLogin
    X11Forwarding
    {{ "GSSAPIAuthentication" if os.family == "redhat" }}
    {{ ["AllowUsers", "AllowGroups"] | lines if users or groups }}
    {% for name, values in (settings | without(unused | split)).items() %}
    {% for value in (values if values is list else [values]) %}
    {{ name }} {{ [value] | lines if name | lower == "subsystem" }}
    {% endfor %}
    {% endfor %}
    {% for criteria, block in match.items() %}{% for name in block %}
    {{ name }}/{{ criteria }}
    {% endfor %}{% endfor %}
  takeover: |
    declared={{ declared | sh }} drop={{ drop | join(" ") | sh }}
    {% include "suil/wrote.sh" +%}
    {% include "os-login.sh" +%}
    {% include "kept.sh" +%}
  sorted: '{% include "kept-lines" %}'
  kept:
    before: '{{ sorted | regex_findall("(?m)^before:(.*)") }}'
    after: '{{ sorted | regex_findall("(?m)^after:(.*)") }}'
    blocks: '{{ sorted | regex_findall("(?m)^blocks:(.*)") }}'
    record: '{{ sorted | regex_findall("(?m)^record:(.*)") }}'
  sshd_config: '{% include "sshd_config" %}'
  # A risk's command can hold no secret. So it gets only those values of the data that are switches, or have these names.
  public: >-
    include port permitrootlogin allowusers allowgroups denyusers denygroups authenticationmethods authorizedkeysfile
    authorizedkeyscommanduser authorizedprincipalscommanduser subsystem maxauthtries maxstartups logingracetime
    clientaliveinterval kexalgorithms macs loglevel
  hidden: '{{ declared | lower | replace("/", " ") | split | without(public | split) }}'
  preview: |
    {% for line in sshd_config | split("\n") if line | trim %}
    {% set words = line | lower | split %}
    {{ "#hidden " ~ words[0] if words[0] in hidden and words[-1] not in ["yes", "no"] else line }}
    {% endfor %}
  comparison: |
    new={{ preview | sh }}
    {{ reader }}
    {{ takeover }}
    {% include "compare.sh" +%}
resources:
  - when: respelt
    assert: each keyword of sshd.settings has one spelling
    that: not respelt
    message: "sshd would ignore {{ respelt | join(', ') }}; use the capitals of sshd_config(5), so that it replaces the default"
  - package: [openssh-server, '{{ "openssh-clients" if os.family == "redhat" else "openssh-client" }}']
  - risk: these logins over SSH end
    command: "{{ comparison }}\ncompare ended"
  - risk: sshd_config is replaced, and keeps these lines that are not in the data
    command: "{{ takeover }}\nis_taken_over || found | lines kept"
  - risk: the data replaces these settings of sshd
    command: |
      {{ comparison }}
      compare changed
      if is_taken_over; then found | lines replaced; else
        found | lines replaced | grep -iE " under Match |^(match$(echo "$new" | sed -n '/acceptenv/d; s/^#hidden /|/p' | tr -d '\n'))[ =]"
      fi
  # An earlier module may still remove a drop-in, or repair what sshd cannot read. Then the file's own check decides.
  - risk: sshd_config cannot be replaced
    command: |
      {{ comparison }}
      {% include "suil/refuse.sh" +%}
      compare blocked | suil_refuse 'to keep the rule'
  - when: switched_on | trim
    risk: nobody could use a login method that the data switches on
    command: |
      new={{ preview | sh }} switched_on={{ switched_on | split | unique | join(" ") | sh }}
      {{ reader }}
      {{ takeover }}
      {% include "suil/refuse.sh" +%}
      {% include "idle-methods.sh" +%}
  - risk: suil does not log in on the new port of sshd
    command: |
      [ -z "${SUIL_LOGIN:-}" ] && [ -n "${SUDO_USER:-}${SSH_CONNECTION:-}" ] || exit 0
      {{ reader }}
      now=$(sh -c "$sshd_settings" | sed -n 's/^port //p' | xargs)
      [ -z "$now" ] || ss -Hltn 'sport = {{ port }}' 2>&1 | grep -q . ||
        echo "set deployment.ssh_port to {{ port }} and deployment.bootstrap.ssh_port to ${now%% *}"
  # The policy of SELinux lets sshd use only the ports of this type.
  - when: port != 22 and facts.selinux
    resources:
      - package: policycoreutils-python-utils
      - selinux_port: "{{ port }}"
        type: ssh_port_t
  - file: /etc/ssh/sshd_config
    # `template` would add a last line break, which OS Login's section may lack.
    content: "{{ sshd_config }}"
    mode: "0600"
    validate: |
      {{ reader }}
      # Debian's service makes this folder, but may not run yet.
      [ ! -e /etc/default/ssh ] || mkdir -p -m 755 /run/sshd
      sshd -t -f %s || exit
      new=$(cat %s)
      {{ takeover }}
      {% include "compare.sh" +%}
      ! compare blocked | grep . >&2 || exit 1
      [ ! -e $main ] || [ "$(os_login <$main)" = "$(os_login <%s)" ] ||
        { echo "the sections of Google's OS Login in $main have just changed: apply again" >&2; exit 1; }
      {% if not facts.kept %}
      [ -z "$(found | lines kept)" ] || { echo 'suil could not read the lines to keep: apply again' >&2; exit 1; }
      {% endif %}
      {% if facts.login and (users or groups) %}
      for name in {{ users | sh }}; do
        [ "$name" != {{ facts.login | sh }} ] || exit 0
      done
      for group in {{ groups | sh }}; do
        ! id -nG {{ facts.login | sh }} | tr ' ' '\n' | grep -qxF "$group" || exit 0
      done
      echo {{ facts.login | sh }}, the user of suil, could not log in any more: add it to sshd.users >&2
      exit 1
      {% endif %}
    notify: "reload {{ unit }}"
  - file: /etc/ssh/sshd_config.kept
    # The record always has the Include line.
    when: facts.kept.record and (facts.record or (kept.record | length) > 1)
    content: |
      #jinja2: keep_trailing_newline: True
      # The lines that suil found in sshd_config, and keeps there. sshd does not read this file.
      {{ kept.record | lines }}
    mode: "0600"
  - file: /etc/ssh/ssh_config.d/00-client.conf
    content: |
      #jinja2: keep_trailing_newline: True
      Host *
          {{ client | without(unused_by_client | split) | lines("{key} {value}") | indent }}

  # An upgrade of Ubuntu leaves this line, with which the service starts the socket again.
  - line: /etc/systemd/system/ssh.service.d/00-socket.conf
    text: Requires=ssh.socket
    when: os.distribution | default("") == "ubuntu"
    absent: yes
  # The socket would listen on a different port from the server. A server that it started keeps that port.
  - service: "{{ unit }}.socket"
    running: no
    enabled: no
    notify: "restart {{ unit }}"
  - service: "{{ unit }}"
    running: yes
    enabled: yes
  - assert: sshd listens on its ports, and admits only the users in the data
    command: |
      {% if os.family == "redhat" %}
      unit=sshd.service defaults=/etc/sysconfig/sshd variable=OPTIONS
      {% else %}
      unit=ssh.service defaults=/etc/default/ssh variable=SSHD_OPTS
      {% endif %}
      {{ reader }}
      {% include "in-force.sh" +%}
  - assert: no drop-in overrides the settings of sshd
    command: "{% include 'drop-ins.sh' %}\n"
    message: remove the line, or move it to sshd.settings or sshd.match
    optional: yes
