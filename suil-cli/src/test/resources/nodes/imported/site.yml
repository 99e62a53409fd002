- name: Shop
  hosts: web:!old
  become: yes
  vars:
    motto: plain
  pre_tasks:
    - file: path=/srv/imported state=directory
    - copy: {dest: /srv/imported/old-seed, content: a, force: no, mode: "0600"}
    - copy: {dest: /srv/imported/new-seed, content: a, force: no, mode: "0600"}
  roles:
    - front
    - {role: back, pool: 7}
    - {role: instance, instance: a}
    - {role: instance, instance: b, when: colour != 'green'}
  tasks:
    - name: Run as the login user
      become: no
      shell: id -un >/home/deploy/who creates=/home/deploy/who
    - include_role: {name: edits}

- hosts: all
  become: yes
  tasks:
    - name: A later play sees facts, but no defaults
      copy:
        dest: /srv/imported/later
        content: "{{ size | default('unset') }} {{ motto | default('unset') }} {{ chosen }}\n"
