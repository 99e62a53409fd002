file /srv/host/greeting:
  file /srv/host/greeting:
    type: file
    mode: "0644"
    owner: root
    group: root
    size: 6
    sha256: 66a045b452102c59d840ec097d59d9467e13a3f34f6494e539ffd32c1bb35f18
