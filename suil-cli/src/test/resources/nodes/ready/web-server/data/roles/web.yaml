modules: [base, nginx, prometheus, restic]
users:
  accounts:
    ann:
      sudo: yes
      keys:
        - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B ann@laptop
nginx:
  sites:
    www.example.com:
      root: /srv/www
      owner: ann
      tls: acme
restic:
  repository: /mnt/backup/{node}
  password: !ENC[YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSAxYXpKa1ZrOHRRbWNBSjZ4cUpGTW83WmlJNVgzRnFCNmloNnZJTU1qREF3Cm9OY2pSWTUxbTNlWmt1Z2szVitvT0U5bmFxTENHWmQwRm5KN25IZ0kwUHMKLS0tIEpabnRhNXgrVVpRS2VyQ3R3TE5tTFdZNUxNbWhvV3FPNW1oSGlGOWNaUVkKrO6d5SDDTPjRJJdzH9IAjvjiF48W8W1RSLweUGv7Hmglu9qD2p6IjkwFR9BNFCWxYBNQsdSMt6KQFoDx]
