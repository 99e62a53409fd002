- copy: {dest: /srv/imported/back, content: "{{ size }} {{ pool }} {{ colour }}\n"}
- name: A value stays one word
  command: ln -s {{ tricky | quote }} /srv/imported/word
  args: {creates: /srv/imported/done}
- name: A command has no shell
  command: touch done a>b * chdir=/srv/imported creates=done
- stat: path=/srv/imported/back
  register: found
- name: An earlier task has made the file
  shell: echo wrong >/srv/imported/back
  when: not found.stat.exists
- {command: uname -s, register: kernel}
- copy: {dest: "{{ target }}", content: "{{ kernel.stdout }}"}
  vars: {target: /srv/imported/kernel}
- cron: {name: Nightly report, user: shop, hour: "3", minute: "0", job: "/bin/echo {{ colour }}"}
- cron: {name: sweep, cron_file: sweep, user: root, special_time: daily, job: "/bin/echo sweep"}
