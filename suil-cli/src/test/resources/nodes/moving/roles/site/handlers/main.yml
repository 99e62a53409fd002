- name: restart the server
  service: {name: nginx, state: restarted}
