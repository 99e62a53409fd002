prometheus:
  listen: 127.0.0.1:9090
  address: !REF "{deployment.ssh_host}"
  retention: 30d
  hosts: !LOOKUP {field: node-exporter.address, format: "{node} {role} {value}"}
  jobs: {}
  alerts:
    HostDown:
      expr: up{job="node"} == 0
      labels: {severity: critical}
      summary: "{instance} does not answer"
    JobDown:
      expr: up{job!="node"} == 0
      summary: "{job} on {instance} does not answer"
    DiskAlmostFull:
      expr: >-
        (node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.1 or
        node_filesystem_files_free / node_filesystem_files < 0.1) and node_filesystem_readonly == 0
      for: 15m
      summary: "{mountpoint} on {instance} has less than 10% of its space or of its inodes left"
    MemoryAlmostFull:
      expr: node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.1
      for: 15m
      summary: "{instance} has less than 10% of its memory left"
    UnitFailed:
      expr: node_systemd_unit_state{state="failed"} == 1
      summary: "{name} failed on {instance}"
    ClockWrong:
      expr: abs(node_time_seconds - timestamp(node_time_seconds)) > 2 or node_timex_sync_status == 0
      for: 15m
      summary: "The clock of {instance} is wrong or not synchronised"
    BackupOld:
      # A schedule with longer gaps may be one day late.
      expr: >-
        time() - restic_last_success_timestamp_seconds > 2 * 86400 unless
        time() - restic_last_success_timestamp_seconds < restic_backup_interval_seconds + 86400
      summary: "The last complete backup of {instance} is more than two days old"
  receiver: {}
  options: {}
  settings:
    global: {scrape_interval: 30s, evaluation_interval: 30s}
