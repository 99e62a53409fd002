- name: collect
  shell: cat /srv/imported/back >>/srv/imported/collected
  notify: count
- name: count
  shell: wc -l <collected >>counted
  args: {chdir: /srv/imported}
