# Changes made here by hand are undone by the next apply.
groups:
  - name: alerts
    rules:
{% for name, rule in alerts.items() if not rule.absent %}
{% set summary = rule.summary | replace("{", "{{ $labels.") | replace("}", " }}") if rule.summary is defined %}
      - alert: {{ name }}
        expr: {{ rule.expr | json }}
        for: {{ rule.for }}
        labels: {{ rule.labels | json }}
        annotations:
          summary: {{ summary | json }}
{% endfor %}
