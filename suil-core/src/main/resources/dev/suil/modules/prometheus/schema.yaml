type: object
additionalProperties: false
properties:
  listen:
    description: >-
      The address and port of the web page and the API. They have no password, so only the host itself can use them by
      default, for example through an SSH tunnel. To give others access, also open the port in `firewall`.
    type: string
    pattern: "^\\S*:[0-9]+$"
  address:
    description: >-
      The IP address or network from which this host scrapes the others. They open the port of node-exporter only to it. Set
      it if `ssh_host` is a name, or if the hosts see another address, as in a private network or behind NAT.
    type: string
  retention:
    description: >-
      How long to keep the metrics, such as `30d` or `1y`. A change that deletes some
      [needs a reviewed plan](../ready-modules.md#folders-ports-and-retention).
    type: string
    pattern: "^([0-9]+(ms|[smhdwy]))+$"
  hosts:
    description: >-
      The hosts with node-exporter, each as its name, its role and its address. By default a lookup finds them all.
    type: array
    items: {type: string, pattern: "^\\S+ \\S+ \\S+$"}
  jobs:
    description: >-
      What else to collect, by name. Besides `targets`, a job takes all settings that a Prometheus `scrape_config` has.
    type: object
    additionalProperties:
      type: object
      properties:
        targets: {description: "Addresses with their ports, such as `shop.example.com:8080`.", type: array, items: {type: string}}
        absent: {description: Remove the job., type: boolean, default: no}
  alerts:
    description: The alerts, by name. Some useful ones exist already, and you can change each of their values.
    type: object
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        expr: {description: The condition in the query language of Prometheus., type: string}
        for: {description: How long the condition must be true., type: string, default: 5m}
        labels: {description: Labels that decide who gets the alert., type: object, default: {severity: warning}}
        summary:
          description: The message. `{instance}` stands for the name of the host, and other labels work in the same way.
          type: string
        absent: {description: Remove the alert., type: boolean, default: no}
  receiver:
    description: >-
      Who gets the alerts: an Alertmanager `receiver`, such as `email_configs` with a list of addresses. It also installs
      Alertmanager on this host. Without it, alerts are only on the web page.
    type: object
  options:
    description: >-
      Options of the program without their dashes, such as `web.external-url`. `prometheus --help` lists them.
    type: object
    propertyNames: {pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*$"}
    additionalProperties: {type: [boolean, number, string], pattern: "^[^'\\s]*$"}
  settings:
    description: >-
      All other sections of `prometheus.yml`, such as `remote_write`, or `alerting` with an Alertmanager on another host.
    type: object
    properties:
      scrape_configs: false
      rule_files: false
