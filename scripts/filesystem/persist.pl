#!/usr/bin/perl
# persist.pl OPTION...: what reservation.sh needs of sg_persist, with the same options, exit codes and keys. So a node without that program
# can take over a disk that another node has reserved. The commands are PERSISTENT RESERVE IN and OUT of SPC-3.
use strict;
use warnings;

my $SG_IO = 0x2285;
my ($TO_DEVICE, $FROM_DEVICE) = (-2, -3);
my $TIMEOUT_MILLIS = 60_000;
my $ANSWER_SIZE = 8192;
my $SENSE_SIZE = 32;
my $RESERVATION_CONFLICT = 0x18;
my %IN = ('read-keys' => 0, 'read-reservation' => 1, 'report-capabilities' => 2);
my %OUT = (reserve => 1, preempt => 4, 'preempt-abort' => 5, 'register-ignore' => 6);

my %option = map { /\A--([a-z-]+)=?(.*)\z/xs } @ARGV;

sub fail {
    my ($code, $why) = @_;
    print {*STDERR} "$why\n";
    exit $code;
}

# Returns the data, as the disk has left it.
sub run {
    my ($direction, $command, $data) = @_;
    my $sense = pack "x$SENSE_SIZE";

    # struct sg_io_hdr of <scsi/sg.h>
    my $request = pack 'i i C C x2 I P P P I x64', ord 'S', $direction, length $command, $SENSE_SIZE, length $data, $data, $command, $sense,
        $TIMEOUT_MILLIS;
    open my $disk, '<', $option{device} or fail(1, "$option{device}: $!");
    ioctl $disk, $SG_IO, $request or fail(1, "$option{device} takes no SCSI commands: $!");
    close $disk or fail(1, "$option{device}: $!");
    my ($status, $host, $driver) = unpack 'x16 x[P] x[P] x[P] x12 x![P] x[P] C x3 S S', $request;
    return $data if !($status || $host || $driver);

    fail(24, 'reservation conflict') if $status == $RESERVATION_CONFLICT;
    my ($format, @keys) = unpack 'C3', $sense;
    my $key = $keys[($format & 0x7F) >= 0x72 ? 0 : 1] & 0xF;
    fail($key, 'illegal request') if $key == 5;
    fail($key, 'unit attention') if $key == 6;
    return fail(1, "the command has failed: status $status, host $host, driver $driver, sense key $key");
}

sub key_option { return pack 'H16', sprintf '%016s', $option{"param-$_[0]"} // 0 }

my ($in) = grep { exists $option{$_} } keys %IN;
my ($out) = grep { exists $option{$_} } keys %OUT;
if (defined $out) {
    my $list = pack 'a8 a8 x4 C x3', key_option('rk'), key_option('sark'), exists $option{'param-aptpl'} ? 1 : 0;
    run($TO_DEVICE, pack('C C C x2 N x', 0x5F, $OUT{$out}, $option{'prout-type'} // 0, length $list), $list);
    exit 0;
}
fail(1, "no known action in: @ARGV") if !defined $in;
my $answer = run($FROM_DEVICE, pack('C C x5 n x', 0x5E, $IN{$in}, $ANSWER_SIZE), pack "x$ANSWER_SIZE");
if ($in eq 'report-capabilities') {
    printf "(PTPL_C): %d\n", unpack('x2 C', $answer) & 1;
    exit 0;
}
my @keys = map { s/\A0+(?=.)//xr } unpack '(H16)*', unpack 'x4 N/a', $answer;
print $in eq 'read-keys' ? map { "0x$_\n" } @keys : @keys ? "Key=0x$keys[0]\n" : ();
