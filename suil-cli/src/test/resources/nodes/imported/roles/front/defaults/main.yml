size: 1
allowed: [everyone]
front_root: /srv/imported
front_file: "{{ front_root }}/front-{{ colour }}"
tls: no
untouched: !unsafe "{{ not_a_variable }} {% raw"
