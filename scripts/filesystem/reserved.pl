#!/usr/bin/perl
# reserved.pl DISK: prints the key of a SCSI disk's reservation, if it has one. It lets a node without sg_persist see that it could not
# take the disk over.
use strict;
use warnings;

my $SG_IO = 0x2285;
my $FROM_DEVICE = -3;
my $TIMEOUT_MILLIS = 2000;
my $SIZE = 24;
my $ATTEMPTS = 3;    # a disk may report an event instead of running the command

# PERSISTENT RESERVE IN with the action READ RESERVATION; see SPC-3.
my $command = pack 'C C x5 n x', 0x5E, 1, $SIZE;

sub key_of {
    my ($disk) = @_;
    for (1 .. $ATTEMPTS) {
        my $answer = pack "x$SIZE";

        # struct sg_io_hdr of <scsi/sg.h>, without a buffer for sense data
        my $request = pack 'i i C x3 I P P x[P] I x64', ord 'S', $FROM_DEVICE, length $command, $SIZE, $answer, $command, $TIMEOUT_MILLIS;
        ioctl $disk, $SG_IO, $request or last;
        my ($length, $key) = unpack 'x4 N H16', $answer;
        return $key if $length > 0;
    }
    return q{};
}

open my $disk, '<', $ARGV[0] or die "$ARGV[0]: $!\n";
print key_of($disk), "\n";
close $disk or die "$!\n";
