# All modules work together: an attacker is blocked on the port of the server.
works: |
  id ann
  fail2ban-client set sshd banip 198.51.100.9
  nft list table inet f2b-table | grep -q 198.51.100.9
  nft list table inet suil | grep -q 'tcp dport 22 accept'
  fail2ban-client get sshd failregex | grep -q 'authenticating user'
  sshd -T | grep -qix 'passwordauthentication no'
service: fail2ban
left: [package fail2ban]
