#!/usr/bin/perl
# A keeper: starts one program of a daemon, keeps what its processes print, and notes how they end. Keeper.java has the protocol,
# and OutputFiles.java the format of the files. It loads no module, because each daemon has a keeper for as long as it runs.
## no critic (RequireBriefOpen, RequireCarping, RequireLocalizedPunctuationVars, ProhibitExcessMainComplexity)
use strict;

# Source: asm/unistd_64.h and asm-generic/unistd.h of the kernel.
my %CALL;
@CALL{qw(prctl clock_gettime rt_sigprocmask signalfd4 waitid clone)} =
  $ARGV[1] eq 'amd64' ? (157, 228, 14, 289, 247, 56) : (167, 113, 135, 74, 95, 220);
my ($SET_NAME, $SET_CHILD_SUBREAPER, $SIGCHLD) = (15, 36, 17);
my ($WNOHANG, $WEXITED, $WNOWAIT, $WALL) = (1, 4, 0x1000000, 0x40000000);
my ($AF_UNIX, $SOCK_STREAM, $MSG_DONTWAIT) = (1, 1, 0x40);
my ($LONGEST_LINE, $PIPE_BYTES, $ENDS_BYTES, $BATCH_BYTES) = (16_384, 1_048_576, 65_536, 65_536);

my (%order, %secrets, $secret, $longest_secret, @streams, $child, $file, $lost, $why_lost);
my ($scribe, $scribe_pid, @batches, $queued, $dropped, $asked, $confirmed);
my ($unread, $unsent) = (q{}, q{});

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
        my %ready = map { $_ => 1 } serve(undef, $orders, $exits, $inlet ? \*STDERR : ());
        undef $inlet  if $ready{ \*STDERR };
        read_orders() if $ready{$orders};
        if ($ready{$exits}) {
            sysread $exits, my $signal, 1024;
            $has_children = reap();
        }
    }
    queue_lines(masked($_->{rest}) . "\n") for grep { length $_->{rest} } @streams;
    @streams = ();
    serve(undef) while $scribe && (@batches || length $unsent);
    shutdown $scribe, 1 and waitpid $scribe_pid, $WALL if $scribe;
    return;
}

# Waits once, and passes output on. Returns which of the other handles can be read.
sub serve {
    my ($timeout, @others) = @_;
    my ($input,   $room)   = (q{}, q{});
    vec($input, fileno $_,      1) = 1 for @others, $scribe || (), map { $_->{reader} } @streams;
    vec($room,  fileno $scribe, 1) = 1 if $scribe && (@batches || length $unsent);
    return if select($input, $room, undef, $timeout) <= 0;
    drain();
    forward();
    return grep { vec $input, fileno $_, 1 } @others;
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
            queue_lines(masked($stream->{rest}) . "\n") if length $stream->{rest};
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
    queue_lines($lines) if length $lines;
    return;
}

sub masked {
    my ($text) = @_;
    $text =~ s/$secret/***/g if $secret;
    return $text;
}

sub queue_lines {
    my ($lines) = @_;
    return queue('lines', now(), $lines);
}

# Only a second process, the scribe, writes to the disk, so a disk that hangs blocks no daemon. Meanwhile this one holds as much as the
# files would, and drops the oldest lines.
sub queue {
    my @fields = @_;
    my $entry  = pack 'N/a*', pack '(N/a*)*', @fields;
    push @batches, { entries => q{} } if !@batches || length $batches[-1]{entries} > $BATCH_BYTES;
    $batches[-1]{entries} .= $entry;
    $batches[-1]{lines} += $fields[2] =~ tr/\n// if $fields[0] eq 'lines';
    $queued += length $entry;
    $dropped += next_batch()->{lines} while @batches > 1 && $queued > $order{files}[0] * $order{'file-bytes'}[0];
    return forward();
}

sub next_batch {
    $queued -= length $batches[0]{entries};
    return shift @batches;
}

# Never waits. A scribe that was killed, or could not be started, is started with the next lines.
sub forward {
    if ($scribe && readable(0, $scribe)) {
        if (sysread $scribe, my $numbers, 4096) {
            $confirmed = unpack 'N', substr $numbers, -4;
        }
        else {
            waitpid $scribe_pid, $WALL;
            ($scribe, $unsent, $confirmed) = (undef, q{}, $asked);
        }
    }
    start_scribe() if !$scribe && @batches;
    while ($scribe && (@batches || length $unsent)) {
        if (!length $unsent) {
            $unsent  = ($dropped ? pack 'N/a*', pack '(N/a*)*', 'dropped', $dropped : q{}) . next_batch()->{entries};
            $dropped = 0;
        }
        my $sent = send $scribe, $unsent, $MSG_DONTWAIT or return;
        substr $unsent, 0, $sent, q{};
    }
    return;
}

# Unlike a child of fork, one that sends no signal at its end is hidden from waitid, which is to see only the daemon; see clone(2).
sub start_scribe {
    socketpair my $ours, my $its, $AF_UNIX, $SOCK_STREAM, 0 or return;
    $scribe_pid = syscall $CALL{clone}, 0, 0, 0, 0, 0;
    if ($scribe_pid) {
        $scribe = $ours if $scribe_pid > 0;
        return;
    }
    close $_ for $ours, $orders, $keeps_orders_open, $inlet || (), map { ($_->{reader}, $_->{copy} || ()) } @streams;
    open STDERR, '>', '/dev/null' or exit;    # Perl would never close a file that took its place
    while (read $its, my $size, 4) {
        read($its, my $entry, unpack 'N', $size) == unpack 'N', $size or last;
        my ($kind, @fields) = unpack '(N/a*)*', $entry;
        write_lines(@fields) if $kind eq 'lines';
        note_end(@fields)    if $kind eq 'end';
        syswrite $its, pack 'N', @fields if $kind eq 'confirm';
        ($lost, $why_lost) = ($lost + $fields[0], 'the disk was too slow') if $kind eq 'dropped';
    }
    exit;
}

# Gives the scribe two or three seconds to write what it has been given, unless it is still behind from the last time.
sub await_scribe {
    my $deadline = $confirmed == $asked ? time + 2 : 0;
    queue('confirm', ++$asked);
    serve(0.1) while $scribe && $confirmed != $asked && abs($deadline - time - 1) <= 1;    # the clock may be set back
    return;
}

# A disk that is full takes all of these lines or none, and the next line that it takes says how many are missing.
sub write_lines {
    my ($time, $lines) = @_;
    my $count = $lines =~ tr/\n//;
    $lines =~ s/^([^\n]{$LONGEST_LINE}[^\n]+)/join "\n", unpack "(a$LONGEST_LINE)*", $1/gme;
    $lines = "ark: $lost lines are missing here, because they could not be written: $why_lost\n$lines" if $lost;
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
            await_scribe();
            waitpid $pid, 0;
            report('exited', $how eq 'exited' ? $status : 128 + $status);
        }
        else {
            queue('end', "$pid $how $status " . name_of($pid));
            await_scribe();
            waitpid $pid, 0;
        }
    }
    return 0;
}

sub name_of {
    my ($pid) = @_;
    open my $comm, '<', "/proc/$pid/comm" or return q{?};
    sysread $comm, my $program, 64;
    return $program =~ s/\n\z//r =~ tr/ -~/?/cr;
}

# If this fails, as on a full disk, the report of the crash only lacks its cause.
sub note_end {
    my ($line) = @_;
    my $ends = $order{ends}[0];
    open my $out, -s $ends > $ENDS_BYTES ? '>' : '>>', $ends or return;
    return syswrite $out, "$line\n";
}
