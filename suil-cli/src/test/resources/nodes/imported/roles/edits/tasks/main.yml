- copy: {dest: /srv/imported/edited, content: "#Port 22\nname  = a\nold-x\nlevel 1\n", force: no}
- lineinfile: {path: /srv/imported/edited, regexp: "{{ item.regexp }}", line: "{{ item.line }}"}
  with_items:
    - {regexp: '^name\s*=', line: "name = {{ colour }}"}
    - {regexp: "^#Port", line: Port 2222}
- lineinfile: path=/srv/imported/edited regexp='^old[\w\-]+' state=absent
- replace: {path: /srv/imported/edited, regexp: '^(level) \d+', replace: '\g<1> 5'}
- blockinfile: {path: /srv/imported/new/block, create: yes, block: "{{ colour }}"}
  register: written
- shell: cat new/block >>history chdir=/srv/imported
  when: written is changed
- copy: {src: /srv/imported/history, dest: /srv/imported/copy, remote_src: yes, mode: "0600"}
