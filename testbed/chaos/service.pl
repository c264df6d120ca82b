#!/usr/bin/perl
# service.pl JOURNAL TAG NODE EPOCH: appends a line every 20 ms. Appends are atomic, so the journal shows the true order of all machines' writes.
use strict;
use warnings;
use Time::HiRes qw(clock_gettime sleep CLOCK_MONOTONIC);

my ($journal, $tag, $node, $epoch) = @ARGV;
open my $out, '>>', $journal or die "$journal: $!\n";    ## no critic (RequireBriefOpen) - it writes until it is killed
# A file may ask for another pause, in seconds.
my $pause = 0.02;
if (open my $asked, '<', "$journal.pause") { $pause = <$asked>; close $asked }
my $started = sprintf '%.4f', clock_gettime(CLOCK_MONOTONIC);
while (1) {
    syswrite $out, sprintf "%.4f %s %s %s %s\n", clock_gettime(CLOCK_MONOTONIC), $tag, $node, $epoch, $started or die "$journal: $!\n";
    sleep $pause;
}
