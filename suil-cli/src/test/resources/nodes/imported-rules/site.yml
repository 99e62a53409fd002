- hosts: web
  become: yes
  vars:
    version: "{{ '1.0' if colour == 'green' else '2.0' }}"
    site: https://downloads.example.com
  tasks:
    - name: A key with armour
      deb822_repository:
        name: The_Scanner
        uris: "{{ site }}/scanner"
        suites: [stable]
        components: main
        signed_by: "{{ site }}/scanner/key.asc"
        check_date: no
    - name: A binary key, in a repository that goes
      deb822_repository:
        name: viewer
        uris: ["{{ site }}/viewer"]
        suites: oldstable
        components: [main]
        architectures: "{{ missing | default(omit) }}"
        signed_by: "{{ site }}/viewer/key.bin"
        state: "{{ 'present' if colour == 'green' else 'absent' }}"
    - apt: {name: [scanner, viewer], update_cache: yes}
    - apt: {deb: "{{ site }}/editor/editor_{{ version }}.deb"}

    - get_url: {url: "{{ site }}/1.0/tool.tar.gz", dest: /srv/rules/, mode: "0640", validate_certs: no, http_agent: example}
    - file: {path: /opt/first, state: directory}
    - unarchive: {src: /srv/rules/tool.tar.gz, dest: /opt/first, remote_src: yes, extra_opts: [--strip-components=1], creates: /opt/first/bin}
    - stat: {path: "/opt/tool-{{ version }}"}
      register: unpacked
    - unarchive: {src: "{{ site }}/{{ version }}/tool.tar.gz", dest: /opt, remote_src: yes, owner: daemon, group: daemon}
      when: not unpacked.stat.exists

    - ini_file: {path: /srv/rules/old.ini, section: "{{ item.0 }}", option: "{{ item.1 }}", value: "{{ item.2 }}"}
      loop: [[main, name, "{{ colour }}"], [main, a.b, 2], [new, wanted, yes]]
    - ini_file: {path: /srv/rules/old.ini, section: main, option: old, state: absent}
    - ini_file: {path: /srv/rules/new.ini, section: main, option: tight, value: "{{ colour }}", no_extra_spaces: yes, mode: "0640"}

    - debconf: {name: example, question: example/colour, vtype: select, value: "{{ colour }}"}
    - debconf: {name: example, question: example/green, vtype: boolean, value: "{{ colour == 'green' }}"}
    - debconf: {name: example, question: example/empty, vtype: string, value: ""}

    - become_user: postgres
      block:
        - postgresql_privs: {db: shop, type: database, roles: re port, privs: "CONNECT,CREATE"}
        - postgresql_privs: {db: shop, type: schema, objs: public, roles: "re port,staff", privs: USAGE}
        - postgresql_privs: {db: shop, objs: ALL_IN_SCHEMA, roles: re port, privs: SELECT}
        - postgresql_privs: {db: shop, objs: "{{ 'orders' if colour == 'green' else 'Order Lines' }}", roles: staff, privs: INSERT, grant_option: yes}
        - postgresql_privs: {db: shop, type: sequence, objs: numbers, roles: PUBLIC, privs: USAGE}
        - postgresql_privs: {db: shop, type: default_privs, objs: TABLES, roles: staff, privs: SELECT}
        - postgresql_privs: {db: shop, type: group, objs: staff, roles: re port}
        - postgresql_privs: {db: shop, type: database, roles: PUBLIC, privs: TEMPORARY, state: absent}

    - set_fact: {word: "no", chosen: "{{ 'yes' if colour == 'green' else 'no' }}", port: 80}
    - copy:
        dest: /srv/rules/facts.txt
        content: |
          {{ ansible_facts.selinux.status }} {{ ansible_env.HOME }} {{ ansible_user_id }} {{ ansible_python_version }}
          {{ ansible_userspace_bits }} {{ ansible_fips }} {{ ansible_virtualization_role }} {{ ansible_apparmor.status }}
          {{ word }} {{ chosen }} {% if chosen %}a string is true{% endif %}
    - copy: {dest: /srv/rules/port.txt, content: "{{ port }}\n"}
    - copy: {dest: /srv/rules/json.txt, content: '{"port":{{ port }}}'}
    - copy: {dest: /srv/rules/block.txt, content: "first\n", force: no}
    - blockinfile: {path: /srv/rules/block.txt, block: "{% if colour == 'green' %}green{% endif %}"}
    - shell: echo try >>/srv/rules/tries.txt; test $(wc -l </srv/rules/tries.txt) = 3 && touch /srv/rules/tried
      args: {creates: /srv/rules/tried}
      retries: 5
      delay: 0
