# Changes made here by hand are undone by the next apply.
{{ settings | yaml }}
{% if receiver %}
alerting: {alertmanagers: [{static_configs: [{targets: ["127.0.0.1:9093"]}]}]}
{% endif %}
rule_files: [/etc/prometheus/alerts.yml]
scrape_configs:
  - job_name: node
    static_configs:
{% for host in hosts %}
{% set parts = host | split(" ") %}
{% set address = parts[2] | replace("{node}", parts[0]) %}
      - targets: ["{{ address }}{{ ":9100" if ":" not in address }}"]
        labels: {instance: {{ parts[0] }}, role: {{ parts[1] }}}
{% endfor %}
{% for name, job in jobs.items() if not job.absent %}
{% set own = {"job_name": name, "static_configs": [{"targets": job.get("targets")}]} %}
  - {{ own | merge(job | without(["targets", "absent"])) | yaml | indent }}
{% endfor %}
