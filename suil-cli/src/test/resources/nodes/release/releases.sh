#!/bin/sh
# Writes the archives of an application. It takes a second to start, and the broken releases then end.
set -e
cd /tmp
cat >run <<'END'
#!/usr/bin/perl
use IO::Socket::INET;
use Cwd;
my ($part, $version) = ($ARGV[0], getcwd() =~ m{([^/]+)$});
if ($part ne 'web') {
  open my $log, '>>', "$ENV{STATE_DIRECTORY}/log" or die;
  syswrite $log, "$part $version\n";
  sleep if $part eq 'worker';
  exit;
}
sleep 1;
die "this release is broken\n" if $version =~ /broken/;
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(Listen => 50, LocalPort => 9000, ReuseAddr => 1) or die "no port: $!\n";
while (my $client = $server->accept) {
  1 while <$client> =~ /\S/;
  print $client "HTTP/1.0 200 OK\r\n\r\n$version\n";
}
END
chmod 755 run
for version in v1 v2 broken broken-too; do tar -czf "/srv/shop-$version.tar.gz" run; done
