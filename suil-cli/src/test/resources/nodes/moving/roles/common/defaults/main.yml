# Who may use sudo.
admins: []

# The networks that may connect.
networks: [10.0.0.0/8, 127.0.0.0/8]
