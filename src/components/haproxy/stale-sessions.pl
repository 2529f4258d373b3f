#!/usr/bin/perl
# Cuts sessions on servers that HAProxy found down, and on other servers than a backend's one writer.
# Written by hastack; local changes are overwritten.
# Arguments: the sockets of HAProxy and of its master process, then the backends concerned as NAME:SECONDS, or
# NAME:SECONDS:single where one member writes.
use strict;
use warnings;
use IO::Socket::UNIX;

my ($haproxy, $master, @backends) = @ARGV;
my (%single, %after);
for my $given (@backends) {
    my ($backend, $seconds, $single) = split /:/, $given;
    $after{$backend} = $seconds;
    $single{$backend} = defined $single;
}

sub ask {
    my ($path, $command) = @_;
    my $socket = IO::Socket::UNIX->new(Peer => $path, Timeout => 2) or return;
    local $SIG{ALRM} = sub { die "HAProxy does not answer\n" };
    my @lines = eval {
        alarm 2;
        print {$socket} "$command\n";
        $socket->flush;
        # The master process waits for more unless it is told that this was all.
        $socket->shutdown(1);
        my @read = <$socket>;
        alarm 0;
        @read;
    };
    alarm 0;
    return @lines;
}

# [backend, server, current sessions, status, seconds since the last change of it]
sub servers {
    my ($path, $process) = @_;
    my @rows = map { [(split /,/)[0, 1, 4, 17, 23]] } ask($path, "${process}show stat -1 4 -1");
    return grep { defined $_->[4] && $_->[4] =~ /^\d+$/ && $after{$_->[0]} } @rows;
}

sub writer {
    my ($backend) = @_;
    my ($entry) = grep { /server_key=/ } ask($haproxy, "show table $backend");
    return defined $entry && $entry =~ /server_key=(\S+)/ ? $1 : undef;
}

# After a reload the process before it keeps its sessions, and checks nothing any more.
sub old_processes {
    my $list = join '', ask($master, 'show proc');
    return $list =~ /^# old workers\n(.*?)^#/ms ? $1 =~ /^(\d+)/mg : ();
}

# It refuses "shutdown sessions server", because its backends are stopped.
sub cut_in_old_process {
    my ($process, $backend, $server) = @_;
    for my $session (ask($master, "${process}show sess")) {
        next unless $session =~ /^(0x[0-9a-f]+): .* be=\Q$backend\E srv=\Q$server\E /;
        ask($master, "${process}shutdown session $1");
    }
}

$| = 1;
# Backend => who is named as its writer, and in how many rounds, a second each at least, this program has seen that.
my %named;
while (1) {
    my (%sessions, %down, %since);
    for (servers($haproxy, '')) {
        my ($backend, $server, $current, $status, $since) = @$_;
        $sessions{$backend}{$server} = $current;
        $down{$backend}{$server} = $status =~ /^DOWN/;
        $since{$backend}{$server} = $since;
    }
    # Backend => server => why no session may stay there.
    my %why;
    for my $backend (sort keys %sessions) {
        my $writer = $single{$backend} ? writer($backend) // '' : '';
        $named{$backend} = [$writer, -1] if !$named{$backend} || $named{$backend}[0] ne $writer;
        $named{$backend}[1]++;
        # The first session that was sent elsewhere changes the table, while others are still trying to connect. And a
        # table that names a server which is down has not learnt yet who serves instead.
        my $elected = exists $sessions{$backend}{$writer} && !$down{$backend}{$writer}
            && $named{$backend}[1] >= $after{$backend};
        for my $server (sort keys %{$sessions{$backend}}) {
            next unless $since{$backend}{$server} >= $after{$backend};
            my $why = $down{$backend}{$server} ? 'is down'
                : $elected && $server ne $writer ? "is not the writer, $writer is"
                : next;
            $why{$backend}{$server} = $why;
            next unless $sessions{$backend}{$server} > 0;
            print "cutting $sessions{$backend}{$server} sessions on $backend/$server, which $why\n";
            ask($haproxy, "shutdown sessions server $backend/$server");
        }
    }
    for my $pid (%why ? old_processes() : ()) {
        my $process = "\@!$pid ";
        for (servers($master, $process)) {
            my ($backend, $server, $current) = @$_;
            next unless $current > 0 && defined $why{$backend}{$server};
            print "cutting $current sessions of process $pid on $backend/$server, which $why{$backend}{$server}\n";
            cut_in_old_process($process, $backend, $server);
        }
    }
    sleep 1;
}
