#!/usr/bin/perl
# shutdown.pl DIRECTORY MOUNTINFO NUMBER: shuts the file system on the directory down, and drops what it has cached, as a power cut would.
# Does nothing unless that mount table gives the mount this device number: after an unmount, the directory leads to another file system.
use strict;
use warnings;

# ext4, XFS and btrfs share the request and its flag; see ioctl_xfs_goingdown(2).
my $SHUTDOWN = 0x8004_587D;
my $NO_LOG_FLUSH = 2;
my $THAW = 0xC004_5878;

my ($directory, $table, $number) = @ARGV;

sub text_of {
    my ($path) = @_;
    open my $file, '<', $path or die "$path: $!\n";
    local $/ = undef;
    my $text = <$file>;
    close $file or die "$path: $!\n";
    return $text;
}

# While the directory is open, its mount stays, and no other can get its id.
sub shut_down {
    my ($handle) = @_;
    my ($mount) = text_of('/proc/self/fdinfo/' . fileno $handle) =~ /^mnt_id:\s*(\d+)$/mx;
    text_of($table) =~ /^$mount[ ]\d+[ ]\Q$number\E[ ]/mx or die "it is not mounted any more\n";
    my $flags = pack 'L', $NO_LOG_FLUSH;
    return ioctl $handle, $SHUTDOWN, $flags;
}

open my $handle, '<', $directory or die "$!\n";
shut_down($handle) or die "$!\n";

# Not earlier, because a thaw waits for a flush that is running. Not later, because XFS cannot be opened any more.
print "thawed $directory\n" if ioctl $handle, $THAW, 0;
close $handle or die "$!\n";
