description: People who log in with keys and may become root, and those who have left
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04, redhat/9, redhat/10, fedora], others: warning}
facts:
  # The user that suil logs in with
  login: {command: 'echo "${SUDO_USER:-${DOAS_USER:-root}}"'}
  own_sudo: {command: "{% include 'own-sudo.sh' %}\n", output: lines}
vars:
  sshd_settings: "{% include 'suil/sshd-settings.sh' %}\n"
  with_keys: "{% for name, account in accounts.items() if account['keys'] and not account.absent %}{{ name }} {% endfor %}"
  without_sudo: >-
    {% for name, account in accounts.items() if account.sudo is false and not account.absent %}{{ name }} {% endfor %}
resources:
  - risk: these people keep the rights that other files of sudo give them
    command: |
      staying=
      {% for name, account in accounts.items() if account.sudo is boolean or account.absent %}
      staying="$staying "{{ name | sh }}
      {% endfor %}
      {% include "other-sudo.sh" +%}
  - package: sudo
  - each: groups
    when: not item.absent
    group: "{{ key }}"
    gid: "{{ item.gid }}"

  - each: accounts
    when: not item.absent
    resources:
      - user: "{{ key }}"
        comment: "{{ item.name }}"
        uid: "{{ item.uid }}"
        groups: "{{ item.groups }}"
        groups_exact: yes
        shell: "{{ item.shell }}"
        password: '{{ item.password | default("*", true) }}'
        # The data renews passwords. A user with an expired one could not log in, not even with a key.
        password_expire_max: never
      - authorized_key: "{{ key }}"
        key: "{{ item['keys'] }}"
        exact: yes
  - file: /etc/sudoers.d/accounts
    template: sudoers
    mode: "0440"
  - when: facts.own_sudo and facts.login not in accounts
    assert: only the declared accounts have sudo
    that: not facts.own_sudo
    optional: yes
    message: "{{ facts.login }} keeps its rule, because suil logs in with it: log in as another user"
  # Judged after all modules, so it delays no removal, and a later module can still open sshd.
  - assert: sshd admits the people with keys
    when: with_keys
    command: |
      names={{ with_keys | trim | sh }} sshd_settings={{ sshd_settings | sh }}
      {% include "suil/refuse.sh" +%}
      {% include "kept-out.sh" +%}
    message: "change that line, or replace it with the data of sshd, such as sshd.users; or give the person keys: []"
  - assert: "people with 'sudo: no' cannot use sudo"
    when: without_sudo
    command: |
      names={{ without_sudo | split | without([facts.login]) | join(" ") | sh }}
      {% include "suil/refuse.sh" +%}
      {% include "kept-sudo.sh" +%}
    message: remove that rule, or the person from that group; or leave out 'sudo' for a person whose rules are elsewhere
  - each: accounts
    when: item['keys'] and not item.absent and item.shell and item.shell not in ["/bin/bash", "/bin/sh"]
    assert: "{{ key }} has a shell"
    command: test -x {{ item.shell | sh }}
    message: "sshd refuses the login, because {{ item.shell }} is not installed; declare its package"

  - each: accounts
    when: item.absent
    user: "{{ key }}"
    absent: yes
    remove_home: "{{ item.remove_home }}"
    end_processes: "{{ key != facts.login }}"
  - each: groups
    when: item.absent
    group: "{{ key }}"
    absent: yes
