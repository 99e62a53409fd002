- set_fact: {base: "/srv/imported/team-{{ team.name }}"}
- file: {path: "{{ base }}/", state: directory}
- file: {path: "{{ base }}/{{ folder }}", state: directory, mode: "0700"}
  loop: "{{ team.folders }}"
  loop_control: {loop_var: folder}
