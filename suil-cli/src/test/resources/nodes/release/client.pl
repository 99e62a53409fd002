# Asks the load balancer twenty times a second, and prints the status and the text of each answer.
use IO::Socket::INET;
$| = 1;
while (1) {
  my $server = IO::Socket::INET->new("127.0.0.1:80") or die "no connection: $!\n";
  print $server "GET / HTTP/1.0\r\n\r\n";
  my $answer = join '', <$server>;
  print $answer =~ /\A\S+ (\d+).*\r\n\r\n(\S*)/s ? "$1 $2\n" : "no answer\n";
  select undef, undef, undef, 0.05;
}
