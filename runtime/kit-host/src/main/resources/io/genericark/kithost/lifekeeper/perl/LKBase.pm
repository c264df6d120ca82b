# Messages of LifeKeeper's Perl scripts. They go to standard error, whose last lines are the reason of a failed action.
package LKBase;
use strict;
use warnings;

# (where to, level, component, action, tag, number, text); it always goes to standard error.
sub LogMsg {    ## no critic (ProhibitManyArgs) - they are those of LifeKeeper
    my (undef, $level, undef, undef, undef, $number, $text) = @_;
    print STDERR join(' ', grep { defined && $_ ne '' } $level, $number, $text), "\n";
    return 1;
}

1;
