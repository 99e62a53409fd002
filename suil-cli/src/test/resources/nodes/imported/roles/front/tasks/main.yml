- include_vars: "{{ ansible_os_family }}.yml"
- set_fact: daemon="{{ __daemon }}"
  when: daemon is not defined
- set_fact: {chosen: first}
- set_fact: {chosen: "{{ chosen }} and second"}
  when: colour == 'blue'
- name: Write the settings
  template: src=front.j2 dest={{ front_file }} mode=0640
  notify: collect
- name: Only with TLS
  copy: {dest: /srv/imported/certificate, content: "{{ certificate }}"}
  when: tls
- name: Copy into a folder
  copy: {src: notes/one.txt, dest: /srv/imported/a/b/c}
- copy: {src: "{{ item }}", dest: /srv/imported/globbed/, owner: shop}
  with_fileglob: notes/*.txt
- copy: {src: notes, dest: /srv/imported/tree, group: staff}
- copy: {content: "{{ lookup('file', 'notes/one.txt') }}", dest: /srv/imported/of-file}
- copy: {content: "{{ lookup('template', 'part.j2') }}", dest: /srv/imported/of-template}
- yum: name=httpd
  when: ansible_os_family == 'RedHat'
- include_tasks: team.yml
  vars: {team: "{{ item }}"}
  loop: "{{ teams }}"
