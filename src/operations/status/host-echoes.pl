use strict; use Socket qw(:all);
my ($turns, @addresses) = @ARGV; my $id = $$ & 0xffff; my (%line, %target);
for my $address (@addresses) {
  my $family = $address =~ /:/ ? AF_INET6 : AF_INET; my $six = $family == AF_INET6;
  my $bytes = inet_pton($family, $address) // next;
  $line{$family} or socket($line{$family}, $family, SOCK_RAW, $six ? 58 : 1) or exit 1;
  setsockopt($line{$family}, SOL_SOCKET, SO_RCVBUF, 1 << 20);
  my $sum = 0x800 + $id; $sum = ($sum >> 16) + ($sum & 0xffff);
  $target{$bytes} = { address => $address, line => $line{$family}, owes => 0,
    echo => $six ? pack('CCnnn', 128, 0, 0, $id, 0) : pack('CCnnn', 8, 0, ~$sum & 0xffff, $id, 0),
    to => $six ? pack_sockaddr_in6(0, $bytes) : pack_sockaddr_in(0, $bytes) };
}
for my $turn (0 .. $turns) {
  for my $t (grep { $turn % 3 == 0 || $_->{known} && $_->{owes} } values %target) {
    send($t->{line}, $t->{echo}, MSG_DONTWAIT, $t->{to}); $t->{owes}++;
  }
  select(undef, undef, undef, 0.1);
  for my $family (keys %line) {
    my $six = $family == AF_INET6;
    while (defined(my $from = recv($line{$family}, my $text, 128, MSG_DONTWAIT))) {
      my ($type, $code, $sum, $reply) = unpack('CCnn', $six ? $text : substr($text, (ord($text) & 15) * 4));
      my $t = $target{$six ? (unpack_sockaddr_in6($from))[1] : (unpack_sockaddr_in($from))[1]};
      @$t{'known', 'owes'} = (1, 0) if $t && $type == ($six ? 129 : 0) && $reply == $id;
    }
  }
  my @owing = grep { $_->{known} && $_->{owes} > 4 } values %target;
  next if !grep { $_->{owes} >= 8 } @owing;
  print "$_->{address}\n" for @owing;
  last;
}
