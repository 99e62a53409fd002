modules: [site, greeting]
site:
  names: !append [web]
  databases: !LOOKUP {field: site.address, role: db}
greeting: {text: Hello}
