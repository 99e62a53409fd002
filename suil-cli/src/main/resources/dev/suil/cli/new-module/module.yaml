description: Writes a file with the contact for the node
templates: jinja
resources:
  - file: "{{ file }}"
    template: page.txt
    mode: "0644"
