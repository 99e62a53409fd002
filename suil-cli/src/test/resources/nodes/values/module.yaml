description: Gives awkward values to real programs. The script read.sh prints what they have read
resources:
  - directory: /srv/values
  - each: programs
    file: "/srv/values/{{ key }}"
    template: "{{ key }}"
    mode: "0644"
