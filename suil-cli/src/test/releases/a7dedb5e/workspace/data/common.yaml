phases:
  - {name: databases, when: {role: db}}
  - {name: rest, parallel: 25%}
exports:
  names: '[.nodes[].name]'
deployment: {connector: local, sudo: "no"}
