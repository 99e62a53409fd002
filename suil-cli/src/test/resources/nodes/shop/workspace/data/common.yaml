edition: 2
lookups: workspace
modules: [base, node-exporter]
