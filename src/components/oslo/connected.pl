use strict;
my %port = map { $_ => 1 } split /,/, shift;
my %socket;
for my $file (qw(/proc/net/tcp /proc/net/tcp6)) {
  open(my $in, '<', $file) or next;
  while (<$in>) {
    my ($remote, $state, $inode) = (split)[2, 3, 9];
    $socket{"socket:[$inode]"} = 1 if $state eq '01' && $port{hex substr $remote, -4};
  }
}
my @asked = map { [split /=/, $_, 2] } @ARGV;
my @units;
if (open(my $show, '-|', qw(systemctl show -p ActiveState -p ControlGroup --), map { $_->[1] } @asked)) {
  local $/ = '';
  @units = map { { /^(\w+)=(.*)$/mg } } <$show>;
}
sub connected {
  open(my $members, '<', "/sys/fs/cgroup$_[0]/cgroup.procs") or return 0;
  while (my $pid = <$members>) {
    chomp $pid;
    opendir(my $files, "/proc/$pid/fd") or next;
    for (readdir $files) { return 1 if $socket{readlink("/proc/$pid/fd/$_") // ''} }
  }
  return 0;
}
for my $index (0 .. $#asked) {
  my $unit = $units[$index] || {};
  my $state = $unit->{ActiveState} || 'unknown';
  my $found = $unit->{ControlGroup} && connected($unit->{ControlGroup});
  printf "%s %d %s, %s to RabbitMQ\n", $asked[$index][0], $state eq 'active' && $found ? 0 : 1, $state,
    $found ? 'connected' : 'not connected';
}
