# Groups by number, and by a second name.
steps:
  - before: groupadd -o -g 100 people; useradd -G games,cdrom cy
    role: {modules: [own]}
    files:
      data/common.yaml: "deployment: {workspace: laws, prune: yes}"
      modules/own/module.yaml:
        resources:
          - {group: team, gid: 3300}
          - {user: ann, group: 100, groups: [4, 100, 3300]}
          - {user: bea, group: people}
          - {user: cy, groups: [60], groups_exact: yes}
    holds: |
      test "$(id -G ann)" = '100 4 3300'
      test "$(id -g bea)" = 100
      test "$(id -Gn cy)" = 'cy games'
  # ann stays in the group that is now named, and leaves the one that is gone.
  - files:
      modules/own/module.yaml:
        resources:
          - {group: team, gid: 3300}
          - {user: ann, group: 100, groups: [adm]}
          - {user: bea, group: people}
          - {user: cy, groups: [60], groups_exact: yes}
    holds: test "$(id -G ann)" = '100 4'
  - files:
      modules/own/module.yaml:
        resources:
          - {group: team, gid: 3300}
          - {user: dora, groups: [3300]}
          - {user: eve, group: staff, groups: [staff]}
    holds: test "$(id -Gn dora) $(id -Gn eve)" = 'dora team staff'
  # A membership ends although its group gets another number, or was also the primary one.
  - files:
      modules/own/module.yaml:
        resources:
          - {group: team, gid: 3301}
          - {user: dora}
          - {user: eve, group: games}
    holds: test "$(id -Gn dora) $(id -Gn eve)" = 'dora games'
  - files:
      modules/own/module.yaml:
        resources:
          - {user: fay, group: staff, groups: [staff]}
    holds: getent group staff | grep -q fay
  # The primary group would keep the access, so the membership is not reported as ended.
  - files:
      modules/own/module.yaml:
        resources:
          - {user: fay}
    says: [it is the primary group of fay]
    holds: getent group staff | grep -q fay
