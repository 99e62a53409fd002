description: Writes a file with the contact for the node
resources:
  - file: "{{ file }}"
    template: page.txt
    mode: "0644"
