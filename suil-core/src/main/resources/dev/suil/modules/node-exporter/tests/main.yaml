a new host:
  config: &options
    settings:
      collector.processes: yes
      collector.wifi: no
      collector.filesystem.mount-points-exclude: ^/(dev|proc|run/user/\d+)($|/)

an applied host stays as it is:
  config: *options
  state: applied
  want: nothing

a host with disks of its own:
  config: {collectors: yes, firewall: [drop]}
  want:
    changes:
      - package prometheus-node-exporter
      - package prometheus-node-exporter-collectors
      - file /etc/default/prometheus-node-exporter
      - service prometheus-node-exporter.service

an option with a quote is refused:
  config: {settings: {collector.textfile.directory: "/srv/it's"}}
  want:
    problems: [node-exporter.settings]

disks below /mnt are measured:
  config: {}

a Prometheus without an address is refused:
  config: {scrapers: !replace [mon-01 mon.example.com]}
  want: {problems: [set prometheus.address]}
