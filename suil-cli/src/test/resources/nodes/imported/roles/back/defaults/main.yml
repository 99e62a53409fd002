size: 2
pool: 1
