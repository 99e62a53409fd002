description: Web sites with their pages, below one folder
resources:
  - directory: ["{{ folder }}/etc", "{{ folder }}/srv"]
  - file: "{{ folder }}/etc/motd"
    content: |
      Welcome to {{ node.name }}.
      {{ notice }}

  - each: sites
    resources:
      - directory: "{{ folder }}/srv/{{ key }}"
      - file: "{{ folder }}/srv/{{ key }}/index.html"
        template: index.html
      - file: "{{ folder }}/etc/{{ key }}.conf"
        template: site.conf

  - command: "date -u > {{ folder | quote }}/srv/since"
    creates: "{{ folder }}/srv/since"
