#!/usr/bin/perl
# A keeper: starts one program of a daemon, keeps what its processes print, and notes how they end. Keeper.java has the protocol,
# and OutputFiles.java the format of the files. It loads no module, because each daemon has a keeper for as long as it runs.
## no critic (RequireBriefOpen, RequireCarping, RequireLocalizedPunctuationVars, ProhibitExcessMainComplexity)
use strict;

# Source: asm/unistd_64.h and asm-generic/unistd.h of the kernel.
my %CALL;
@CALL{qw(prctl clock_gettime rt_sigprocmask signalfd4 waitid)} =
  $ARGV[1] eq 'amd64' ? (157, 228, 14, 289, 247) : (167, 113, 135, 74, 95);
my ($SET_NAME, $SET_CHILD_SUBREAPER, $SIGCHLD) = (15, 36, 17);
my ($WNOHANG, $WEXITED, $WNOWAIT) = (1, 4, 0x1000000);
my ($LONGEST_LINE, $PIPE_BYTES, $ENDS_BYTES) = (16_384, 1_048_576, 65_536);

my (%order, %secrets, $secret, $longest_secret, @streams, $child, $file, $lost, $why_lost);
my $unread = q{};

my $name = $ARGV[0];
syscall $CALL{prctl}, $SET_NAME, $name, 0, 0, 0;
my $is_reaper = syscall($CALL{prctl}, $SET_CHILD_SUBREAPER, 1, 0, 0, 0) == 0;
pipe my $orders, my $keeps_orders_open or die "pipe: $!\n";
report('orders', fileno $keeps_orders_open);
await_order('start') or exit;
my $inlet = $order{inlet} && open_stream(q{});
start_program() if !$inlet;
stand_aside();
report('started', $inlet ? fileno $inlet : $child);
if (!await_order('go')) {
    kill 'KILL', $child if $child;
    exit;
}
keep();
exit;

sub report {
    my @words = @_;
    return syswrite STDERR, "@words\n";
}

sub readable {
    my ($timeout, @handles) = @_;
    my $bits = q{};
    vec($bits, fileno $_, 1) = 1 for @handles;
    return select($bits, undef, undef, $timeout) > 0 ? grep { vec $bits, fileno $_, 1 } @handles : ();
}

# Returns false if the kit-host has ended: a pipe without a reader counts as readable.
sub await_order {
    my ($kind) = @_;
    while (!$order{$kind}) {
        my @ready = readable(undef, $orders, \*STDERR);
        return 0 if @ready && $ready[0] != $orders;
        read_orders();
    }
    return 1;
}

sub read_orders {
    my $known = keys %secrets;
    sysread $orders, $unread, 65_536, length $unread while readable(0, $orders);
    for (split /\n/, substr $unread, 0, rindex($unread, "\n") + 1, q{}) {
        my ($kind, $hex) = split / /;
        my $value = pack 'H*', $hex // q{};
        $kind eq 'secret' ? $secrets{$value} = 1 : push @{ $order{$kind} }, $value;
    }
    if (keys %secrets > $known) {
        my @longest_first = sort { length $b <=> length $a } keys %secrets;
        my $any = join q{|}, map { quotemeta } @longest_first;
        ($secret, $longest_secret) = (qr/$any/, length $longest_first[0]);
    }
    return;
}

# Returns the end for the writers. Any user may open it again, as /dev/stderr; only its holders can reach it.
sub open_stream {
    my ($copy) = @_;
    pipe my $reader, my $writer or die "pipe: $!\n";
    chmod 0666, $writer;
    push @streams, { reader => $reader, rest => q{} };
    open $streams[-1]{copy}, '>>', $copy or die "$copy: $!\n" if length $copy;
    return $writer;
}

sub start_program {
    my $out = $order{out} && open_stream($order{out}[0]);
    my $err = $order{err} && open_stream($order{err}[0]);
    $child = fork // die "fork: $!\n";
    return if $child;
    open STDOUT, '>&', $out or exit 126 if $out;
    open(STDERR, '>&', $err || \*STDOUT) || exit 126;
    %ENV = map { split /=/, $_, 2 } @{ $order{variable} };
    my @argv = @{ $order{argument} };
    exec { $argv[0] } @argv if chdir $order{directory}[0];
    report("cannot start $argv[0] in $order{directory}[0]: $!");
    exit 126;
}

# The daemon's next line would fail without a keeper, so only SIGKILL ends one. The program has inherited none of this.
sub stand_aside {
    $SIG{$_} = 'IGNORE' for qw(HUP INT QUIT TERM USR1 USR2 PIPE XFSZ);
    umask 077;
    open STDIN,  '<', '/dev/null' or die "/dev/null: $!\n";
    open STDOUT, '>', '/dev/null' or die "/dev/null: $!\n";
    if (open my $score, '>', '/proc/self/oom_score_adj') {
        syswrite $score, '-1000';    # only root may
    }
    return;
}

sub keep {
    my $signals = pack 'Q', 1 << ($SIGCHLD - 1);
    syscall $CALL{rt_sigprocmask}, 0, $signals, 0, 8;
    open my $exits, '<&=', syscall $CALL{signalfd4}, -1, $signals, 8, 0 or die "signalfd: $!\n";
    my $has_children = reap();
    while ($has_children || (@streams && !($child && $is_reaper))) {
        my %ready = map { $_ => 1 } readable(undef, $orders, $exits, $inlet ? \*STDERR : (), map { $_->{reader} } @streams);
        undef $inlet  if $ready{ \*STDERR };
        read_orders() if $ready{$orders};
        drain();
        if ($ready{$exits}) {
            sysread $exits, my $signal, 1024;
            $has_children = reap();
        }
    }
    write_lines(masked($_->{rest}) . "\n") for grep { length $_->{rest} } @streams;
    return;
}

# One read takes all that a pipe holds, so a process that never pauses cannot keep this from returning.
sub drain {
    my @ready = grep { readable(0, $_->{reader}) } @streams;    # a copy, because a stream that has ended is dropped
    for my $stream (@ready) {
        if (sysread $stream->{reader}, my $bytes, $PIPE_BYTES) {
            syswrite $stream->{copy}, $bytes if $stream->{copy};
            take($stream, $bytes) if !($stream->{copy} && $order{answers});
        }
        else {
            write_lines(masked($stream->{rest}) . "\n") if length $stream->{rest};
            @streams = grep { $_ != $stream } @streams;
        }
    }
    return;
}

# An unfinished line waits. Of a very long one, only the part waits that may be the beginning of a secret.
sub take {
    my ($stream, $bytes) = @_;
    read_orders();    # a secret is announced before it is used
    $stream->{rest} .= $bytes;
    my $lines = masked(substr $stream->{rest}, 0, rindex($stream->{rest}, "\n") + 1, q{});
    if (length $stream->{rest} > $LONGEST_LINE + $longest_secret) {
        my $end = length($stream->{rest}) - $longest_secret;
        while ($secret && $stream->{rest} =~ /$secret/g) {
            $end = $+[0] if $-[0] < $end && $+[0] > $end;
        }
        $lines .= masked(substr $stream->{rest}, 0, $end, q{}) . "\n";
    }
    write_lines($lines) if length $lines;
    return;
}

sub masked {
    my ($text) = @_;
    $text =~ s/$secret/***/g if $secret;
    return $text;
}

# A disk that is full takes all of these lines or none, and the next line that it takes says how many are missing.
sub write_lines {
    my ($lines) = @_;
    my $count = $lines =~ tr/\n//;
    $lines =~ s/^([^\n]{$LONGEST_LINE}[^\n]+)/join "\n", unpack "(a$LONGEST_LINE)*", $1/gme;
    $lines = "ark: $lost lines are missing here, because they could not be written: $why_lost\n$lines" if $lost;
    my $time = now();
    $lines =~ s/^/$time /gm;
    if (open my $out, '>>', current_file()) {
        my $size    = -s $out;
        my $written = 0;
        while (my $more = syswrite $out, $lines, length $lines, $written) {
            return $lost = 0 if ($written += $more) == length $lines;
        }
        my $error = $! + 0;
        truncate $out, $size if $written;
        $! = $error;
    }
    ($lost, $why_lost) = ($lost + $count, "$!");
    return;
}

sub now {
    my $time = pack 'q2', 0, 0;
    syscall $CALL{clock_gettime}, 0, $time;
    my ($seconds, $nanos) = unpack 'q2', $time;
    my ($s, $minute, $hour, $day, $month, $year) = gmtime $seconds;
    return sprintf '%d-%02d-%02dT%02d:%02d:%02d.%03dZ', $year + 1900, $month + 1, $day, $hour, $minute, $s, $nanos / 1e6;
}

sub current_file {
    my ($directory, $full, $files) = map { $order{$_}[0] } qw(output file-bytes files);
    return $file if -f $file && -s _ < $full;
    mkdir for $directory =~ s{/[^/]+\z}{}r, $directory;
    my @numbers;
    if (opendir my $entries, $directory) {
        @numbers = sort { $a <=> $b } map { /\A([1-9][0-9]{0,10})[.]log\z/ } readdir $entries;
    }
    if (!@numbers || -s "$directory/$numbers[-1].log" >= $full) {
        push @numbers, time > $numbers[-1] ? time : $numbers[-1] + 1;
        unlink map { "$directory/$_.log" } @numbers[ 0 .. $#numbers - $files ];
    }
    return $file = "$directory/$numbers[-1].log";
}

# Returns whether a child is left. A process vanishes only after its last lines and its end are written, so readers can wait for that.
sub reap {
    my $info = "\0" x 128;
    while (syscall($CALL{waitid}, 0, 0, $info, $WEXITED | $WNOHANG | $WNOWAIT, 0) == 0) {
        my ($cause, $pid, $status) = unpack 'x8 l x4 l x4 l', $info;
        return 1 if !$pid;
        my $how = $cause == 1 ? 'exited' : 'killed';
        drain();
        if ($pid == $child && delete $order{awaited}) {
            delete $_->{copy} for @streams;
            waitpid $pid, 0;
            report('exited', $how eq 'exited' ? $status : 128 + $status);
        }
        else {
            note_end($pid, $how, $status);
            waitpid $pid, 0;
        }
    }
    return 0;
}

# If this fails, as on a full disk, the report of the crash only lacks its cause.
sub note_end {
    my ($pid, $how, $status) = @_;
    my $ends = $order{ends}[0];
    open my $comm, '<', "/proc/$pid/comm" or return;
    sysread $comm, my $program, 64;
    open my $out, -s $ends > $ENDS_BYTES ? '>' : '>>', $ends or return;
    return syswrite $out, "$pid $how $status " . ($program =~ s/\n\z//r =~ tr/ -~/?/cr) . "\n";
}
