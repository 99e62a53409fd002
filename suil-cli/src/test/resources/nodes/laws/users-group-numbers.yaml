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
