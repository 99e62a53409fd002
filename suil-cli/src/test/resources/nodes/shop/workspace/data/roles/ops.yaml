modules: [prometheus]
prometheus:
  receiver: {webhook_configs: [{url: "http://localhost:9/Sesame-receiver"}]}
  jobs: {alertmanager: {targets: ["localhost:9093"]}}
  # Only so that the test does not wait for minutes.
  settings: {global: {scrape_interval: 10s, evaluation_interval: 3s}}
  alerts:
    HostDown: &now {for: 0s}
    JobDown: *now
    DiskAlmostFull: *now
    MemoryAlmostFull: *now
    UnitFailed: *now
    BackupOld: *now
