db_port: 5432
db_password: changeme
