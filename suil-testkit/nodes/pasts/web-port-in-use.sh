# The service squatter has port 8080, and answers every HTTP request.
# shellcheck shell=sh
cat >/usr/local/bin/squatter <<'END'
#!/usr/bin/perl
use IO::Socket::INET;
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(Listen => 5, LocalPort => 8080, ReuseAddr => 1) or die;
system 'systemd-notify', '--ready';
while (my $client = $server->accept) {
  1 while <$client> =~ /\S/;
  print $client "HTTP/1.0 200 OK\r\n\r\nsquatter\n";
}
END
chmod 755 /usr/local/bin/squatter
cat >/etc/systemd/system/squatter.service <<'END'
[Service]
Type=notify
NotifyAccess=all
ExecStart=/usr/local/bin/squatter
[Install]
WantedBy=multi-user.target
END
systemctl enable --now squatter
