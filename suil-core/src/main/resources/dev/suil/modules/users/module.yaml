description: People who log in with keys and may become root, and those who have left
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04, redhat/9, redhat/10, fedora], others: warning}
facts:
  # The user that suil logs in with
  login: {command: 'echo "${SUDO_USER:-${DOAS_USER:-root}}"'}
  homes: {command: "{% include 'homes.sh' %}\n", output: lines}
  own_sudo: {command: "{% include 'own-sudo.sh' %}\n", output: lines}
vars:
  sshd_settings: "{% include 'suil/sshd-settings.sh' %}\n"
  with_keys: "{% for name, account in accounts.items() if account['keys'] and not account.absent %}{{ name }} {% endfor %}"
resources:
  - risk: these people keep the rights that other files of sudo give them
    command: |
      staying=
      {% for name, account in accounts.items() if account.sudo or account.absent %}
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
      - command: |
          user={{ key | sh }}
          {% include "give-back.sh" +%}
        name: give {{ key }} the home back
        when: (key ~ "/locked") in facts.homes
        only_if: test "$(stat -c %u:%a /home/{{ key | sh }})" = 0:700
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
      {% include "kept-out.sh" +%}
    message: "change that line, or replace it with the data of sshd, such as sshd.users; or give the person keys: []"
  - each: accounts
    when: item['keys'] and not item.absent and item.shell and item.shell not in ["/bin/bash", "/bin/sh"]
    assert: "{{ key }} has a shell"
    command: test -x {{ item.shell | sh }}
    message: "sshd refuses the login, because {{ item.shell }} is not installed; declare its package"

  - each: accounts
    when: item.absent
    resources:
      - user: "{{ key }}"
        absent: yes
        remove_home: "{{ item.remove_home }}"
        end_processes: "{{ key != facts.login }}"
      # The next new user may get the same ID, and would own these files.
      - directory: "/home/{{ key }}"
        owner: root
        group: root
        mode: "0700"
        when: key in facts.homes and not item.remove_home
  - each: groups
    when: item.absent
    group: "{{ key }}"
    absent: yes
