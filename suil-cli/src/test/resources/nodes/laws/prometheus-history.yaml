pasts: [prometheus-by-hand]
works: |
  timeout 60 sh -c "until promtool query instant http://localhost:9090 'count(count_over_time(age[1y]))' | grep '=> 2 @'; do sleep 1; done"
steps:
  - role: {modules: [prometheus]}
    plan: [Prometheus loses history]
    exit: 1
    says: ["set prometheus.retention: 2y", "storage.tsdb.path: /srv/metrics/", nothing was changed]
  - role: {modules: [prometheus], prometheus: {retention: 104w2d, options: &path {storage.tsdb.path: /srv/metrics}}}
    hides: [history]
  - role: {modules: [prometheus], prometheus: {retention: 1y, options: *path}}
    plan: [Prometheus will keep less history]
  - role: {modules: [prometheus], prometheus: {retention: 1y, options: {<<: *path, storage.tsdb.retention.size: 1KB}}}
    exit: 1
    says: [above 1KB]
  - role: {modules: [prometheus], prometheus: {retention: 1y, listen: "127.0.0.1:90", options: *path}}
    exit: 1
    says: [may not listen on port 90]
    hides: [rolled back]
  - role: {modules: [prometheus], prometheus: {retention: 1y, options: {storage.tsdb.path: /home/metrics}}}
    reviewed: yes
    exit: 1
    says: [cannot reach /home/metrics]
  - before: systemctl stop prometheus; cp -a /srv/metrics /srv/moved
    role: {modules: [prometheus], prometheus: {retention: 1y, options: &moved {storage.tsdb.path: /srv/moved}}}
    hides: [history]
  - role: {modules: [prometheus], prometheus: {options: *moved}}
    exit: 1
    says: [older than 30d]
  - reviewed: yes
    plan: [Prometheus loses history]
    works: |
      timeout 60 sh -c "until promtool query instant http://localhost:9090 'count(count_over_time(age[1y]))' | grep '=> 1 @'; do sleep 1; done"
