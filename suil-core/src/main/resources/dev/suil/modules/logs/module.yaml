description: A journal that survives a restart and does not fill the disk, and log files that are rotated
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04, redhat/9, redhat/10, fedora], others: warning}
resources:
  - risk: old logs are deleted
    needs_review: yes
    command: |
      {% include "lost-logs.sh" +%}
      journal {{ (size if settings.get("SystemMaxUse") is empty else settings.SystemMaxUse) | sh }} {{ settings.MaxRetentionSec | default("") | sh }}
      {% for name, file in files.items() if not file.absent %}
      rotated {{ [name, file.days if file.settings.get("rotate") is empty else file.settings.rotate] | merge(file.paths) | sh }}
      {% endfor %}
  - directory: /etc/systemd/journald.conf.d
  - file: /etc/systemd/journald.conf.d/logs.conf
    content: |
      #jinja2: keep_trailing_newline: True
      [Journal]
      SystemMaxUse={{ size }}
      {{ settings | lines("{key}={value}") }}
    notify: restart systemd-journald
  - assert: no other file overrides the settings of the journal
    command: "{% include 'later-settings.sh' %}\n"
    message: remove that line, or set the same value
  # On a host that has booted without /var/log/journal, a restart alone leaves the journal in memory.
  - when: settings.Storage | default("") == "persistent"
    name: move the journal to the disk
    command: systemctl restart systemd-journald && journalctl --flush
    creates: /run/systemd/journal/flushed
    optional: yes

  - package: logrotate
  - each: files
    file: "/etc/logrotate.d/{{ key }}"
    template: logrotate
    validate: |
      new=%s own={{ files | keys | join(" ") | sh }}
      {% if os.family == "debian" and os.distribution | default("") != "debian" %}
      {% include "daily-run.sh" +%}
      {% endif %}
      {% include "test-rule.sh" +%}
    absent: "{{ item.absent }}"
  - service: logrotate.timer
    running: yes
    enabled: yes
