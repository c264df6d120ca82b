#!/usr/bin/perl
# ark.pl BASH LAUNCHER KIND WORD...: the thin client (ADR 15). Has the node run an everyday command, and prints its replies.
# It does what NodeCommandClient does. In every doubtful case it returns to the launcher, which starts that client.
# It loads no module: each takes about as long as all of this, and small systems have few. CI checks it with warnings on.
use v5.16;

my ($AF_UNIX, $SOCK_STREAM, $TIOCGWINSZ) = (1, 1, 0x5413);    # where Linux has other numbers, the calls fail
my ($ENOENT, $EACCES, $EPIPE) = (2, 13, 32);
my %SIGNALS = (HUP => 1, INT => 2, TERM => 15);
my ($FAILED, $UNREACHABLE) = (1, 8);
my ($USUAL_WIDTH, $UNLIMITED_WIDTH) = (80, 2**31 - 1);
my $LONGEST_SOCKET_PATH = 100;
my ($PATIENCE_SECONDS, $LOOKUP_PATIENCE_SECONDS) = (60, 2);

my %MESSAGES = (
    ENGLISH => {
        stopped => 'stopped waiting; the cluster continues. Next: ark status, ark history events -f',
        unknown => 'ark: the result is unknown: %s. Check before you repeat the command: ark status, ark history events',
        silent => 'the node is silent; it may be frozen or overloaded',
        closed => 'the node closed the connection; see its log',
        unwritten => 'ark: standard output cannot be written: %s. The output is incomplete, but any change was made.'
            . ' Next: redirect it to a file that you can write, on a disk with free space',
    },
    JAPANESE => {
        stopped => '待機を中止しました。クラスターは処理を続けます。次の操作: ark status、ark history events -f',
        unknown => 'ark: 結果は不明です: %s。再実行する前に確認してください: ark status、ark history events',
        silent => 'ノードが応答しません。フリーズしているか、過負荷の可能性があります',
        closed => 'ノードが接続を閉じました。ノードのログを確認してください',
        unwritten => 'ark: 標準出力に書き込めません: %s。出力は不完全ですが、変更がある場合は実行済みです。'
            . '次の操作: 空き容量のあるディスク上の書き込み可能なファイルにリダイレクトしてください',
    },
);

my ($bash, $launcher, $kind, @words) = @ARGV;
my $is_lookup = $kind eq 'lookup';    # such as help and Tab
my $is_handed_back = 0;

sub variable {
    my ($name) = @_;
    return $ENV{$name} // '';
}

# As Language.of. The launcher has set ARK_LOCALE.
sub language {
    my ($locale, $preferred) = (variable('ARK_LOCALE'), variable('LANGUAGE'));
    my $locale_decides = $preferred eq '' || $locale eq 'C' || $locale eq 'POSIX';
    my $is_japanese = $locale_decides ? $locale =~ /\Aja(?:_JP)?\.utf-?8\z/i : $preferred =~ /\Aja(?:[_:].*)?\z/;
    return $is_japanese ? 'JAPANESE' : 'ENGLISH';
}

# Nothing if the zone has no name, such as TZ=JST-9 or a copied /etc/localtime.
sub zone {
    my $zone = variable('TZ') =~ s/\A://r;
    if (variable('TZ') eq '') {
        return 'GMT' if !-e '/etc/localtime';
        $zone = (readlink('/etc/localtime') // '') =~ s{.*/zoneinfo/}{}r;
    }
    return $zone if $zone eq 'UTC' || ($zone =~ m{\A[A-Z]\w+/[\w/+-]+\z} && -f "/usr/share/zoneinfo/$zone");
    return;
}

sub terminal_width {
    my $size = '';
    ioctl STDIN, $TIOCGWINSZ, $size or return;
    my (undef, $columns) = unpack 'S2', $size;
    return $columns || $USUAL_WIDTH;
}

sub quoted {
    my ($text) = @_;
    return '"' . $text =~ s/(["\\\x00-\x1f])/sprintf '\u%04x', ord $1/ger . '"';
}

# An AdminRequest.Run, with the facts of Machine.console.
sub request {
    my $has_terminal = -t STDIN && -t STDOUT;
    my $width = ($has_terminal ? terminal_width() : $UNLIMITED_WIDTH) // return;
    my $zone = zone() // return;
    my $has_colour = ($has_terminal || variable('CLICOLOR_FORCE')) && variable('NO_COLOR') eq '' && variable('TERM') ne 'dumb';
    return sprintf '{"words":[%s],"width":%d,"paint":"%s","branches":"%s","language":"%s","zone":"%s","hasTerminal":%s,'
        . qq("format":"ark.admin/1","is":"run"}\n),
        join(',', map { quoted($_) } @words), $width, $has_colour ? 'ANSI' : 'NONE', $has_terminal ? 'LINES' : 'ASCII',
        language(), $zone, $has_terminal ? 'true' : 'false';
}

# Nothing if it takes a parser to tell.
sub socket_path {
    return if grep { /\A@/ || $_ eq '--' } @words;
    my @options = grep { $words[$_] =~ /--socket/ } keys @words;
    return $ENV{ARK_SOCKET} // '/run/ark/admin.sock' if !@options;
    return if @options > 1 || $words[ $options[0] ] ne '--socket';
    return $words[ $options[0] + 1 ];
}

# With the best Permission that this user has.
sub connect_to_node {
    my $path = socket_path() // return;
    return if $path eq '' || length $path > $LONGEST_SOCKET_PATH;
    socket my $node, $AF_UNIX, $SOCK_STREAM, 0 or return;
    for my $suffix ('', '.op', '.ro') {
        return $node if connect $node, pack 'S Z*', $AF_UNIX, $path . $suffix;
        last if $! != $EACCES && $! != $ENOENT;
    }
    return;
}

# The fields of the next reply, which is a flat object. The end of the connection is a failure.
sub reply {
    my ($node) = @_;
    my $line = readline($node) // '';
    return { is => 'failed', text => $MESSAGES{ language() }{closed} } if !chomp $line;
    my %controls = (b => "\b", f => "\f", n => "\n", r => "\r", t => "\t");
    $line =~ s{\\([^u])}{$controls{$1} // sprintf '\u%04x', ord $1}ge;    # now each quote begins or ends a string
    my %fields = (is => '', text => 'unexpected reply', $line =~ /"(\w+)":(?|"([^"]*)"|(\d+))/g);
    $fields{text} =~ s/\\u(\w{4})/utf8::encode(my $character = chr hex $1); $character/ge;
    return \%fields;
}

# False, with the reason in $!, if not all was written.
sub write_all {
    my ($handle, $bytes) = @_;
    while ($bytes ne '') {
        my $written = syswrite $handle, $bytes or return 0;
        substr $bytes, 0, $written, '';
    }
    return 1;
}

sub tell_user {
    my ($message, @values) = @_;
    return write_all(*STDERR, sprintf($MESSAGES{ language() }{$message}, @values) . "\n");
}

sub stop_waiting {
    my ($signal) = @_;
    tell_user('stopped');
    exit 128 + $SIGNALS{$signal};
}

# The connection and the first reply; nothing if the node has not begun the command.
sub begin {
    my $request = request() // return;
    my $node = connect_to_node() // return;
    write_all($node, $request) or return;
    my $reply = reply($node);
    $is_handed_back = $reply->{is} eq 'failed';
    return $is_handed_back ? () : ($node, $reply);
}

# A node that is late may begin the command at any moment, so only a lookup may go to the other client then.
sub begin_in_time {
    local $SIG{ALRM} = sub {
        die "too late\n" if $is_lookup;
        tell_user('unknown', $MESSAGES{ language() }{silent});
        exit $UNREACHABLE;
    };
    return eval {
        alarm($is_lookup ? $LOOKUP_PATIENCE_SECONDS : $PATIENCE_SECONDS);
        my @begun = begin();
        alarm 0;
        @begun;
    };
}

# Prints the replies, and returns the exit code. A reader that has closed the pipe wanted no more.
sub finish {
    my ($node, $reply) = @_;
    my $write_error;
    while ($reply->{is} eq 'printed') {
        if ($reply->{stream} eq 'ERR') {
            write_all(*STDERR, $reply->{text});
        } elsif (!write_all(*STDOUT, $reply->{text}) && $! != $EPIPE) {
            $write_error = "$!";
        }
        $reply = reply($node);
    }
    tell_user('unknown', $reply->{text}) if $reply->{is} ne 'exited';
    tell_user('unwritten', $write_error) if $write_error;
    return $write_error ? $FAILED : $reply->{code} // $UNREACHABLE;
}

{
    my @caught = grep { ($SIG{$_} // '') ne 'IGNORE' } keys %SIGNALS;    # as under nohup
    local @SIG{@caught} = (\&stop_waiting) x @caught;
    local $SIG{PIPE} = 'IGNORE';
    my @begun = begin_in_time();
    exit finish(@begun) if @begun;
}

local $ENV{LC_ALL} = variable('LC_ALL') && 'C.UTF-8';    # or bash warns again of a locale that is not installed
exec {$bash} $bash, $launcher, $is_handed_back ? '__handed-back' : '__java', @words or die "ark: cannot run $bash: $!\n";
