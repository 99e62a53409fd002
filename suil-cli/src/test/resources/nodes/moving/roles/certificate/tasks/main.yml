- shell: openssl req -x509 -newkey ed25519 -nodes -subj /CN={{ domain }} -keyout {{ pem }} >>{{ pem }}
  args: {creates: "{{ pem }}"}
