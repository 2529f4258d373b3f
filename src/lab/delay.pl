
use strict;
use Time::HiRes qw(time);
my (undef, undef, $delay, $jitter, @names) = @ARGV;
my @taps = map {
  sysopen(my $tap, '/dev/net/tun', 2 | 2048) or die "/dev/net/tun: $!\n";
  ioctl($tap, 0x400454ca, pack('a16 S x22', $_, 0x1002)) or die "$_: $!\n";
  $tap;
} @names;
my @held = ([], []);
my @last = (0, 0);
while (1) {
  my ($now, $wait) = (time);
  for my $side (0, 1) {
    my $frames = $held[$side];
    syswrite($taps[1 - $side], (shift @$frames)->[1]) while @$frames && $frames->[0][0] <= $now;
    $wait = $frames->[0][0] - $now if @$frames && (!defined $wait || $frames->[0][0] - $now < $wait);
  }
  my $ready = '';
  vec($ready, fileno($_), 1) = 1 for @taps;
  next if select($ready, undef, undef, $wait) <= 0;
  for my $side (0, 1) {
    while (@{$held[$side]} < 20000 && sysread($taps[$side], my $frame, 65536)) {
      my $due = time() + ($delay + $jitter * (2 * rand() - 1)) / 1000;
      $last[$side] = $due if $due > $last[$side];
      push @{$held[$side]}, [$last[$side], $frame];
    }
  }
}
