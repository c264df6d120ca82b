# The functions of LifeKeeper's Perl library that scripts of its Generic ARK call, on top of the commands in LKROOT/bin. Arguments have the
# order of LifeKeeper's functions, and an empty one means any. Each result is a list of lines, and in scalar context one string.
package LK;
use strict;
use warnings;

# Levels of LKBase::LogMsg.
use constant {    ## no critic (ProhibitConstantPragma) - scripts use them as bare words
    LK_DEBUG  => 'DEBUG',
    LK_INFO   => 'INFO',
    LK_NOTICE => 'NOTICE',
    LK_WARN   => 'WARNING',
    LK_ERROR  => 'ERROR',
    LK_FATAL  => 'FATAL',
};

# States of sys_getstate.
our ($DEAD, $ALIVE, $UNKNOWN) = (0, 1, 2);

# Runs a command and returns what it prints; nothing when it fails, which it explains itself.
sub _ask {
    my ($command, $letters, @values) = @_;
    my @options;
    for my $letter (split //, $letters) {
        my $value = shift @values;
        push @options, "-$letter", $value if defined $value && $value ne '';
    }
    open my $answer, '-|', $command, @options or return;
    chomp(my @lines = <$answer>);
    close $answer or return;
    return wantarray ? @lines : join "\n", @lines;
}

# This node's name.
sub lcduname { return _ask('lcduname', '') }

# (system, root tag, application, type, tag, id): the resource's line, with fields separated by the character 1.
sub ins_list {
    my @values = @_;
    return _ask('ins_list', 'dRarti', @values);
}

# (system to ask, system, tag, other system, other tag, type): a line for each other node; field 3 is its name.
sub eqv_list {
    my @values = @_;
    return _ask('eqv_list', 'dstSoe', @values);
}

# (system to ask, system): $ALIVE for this node. An action does not know the state of another node, on which it cannot run anything anyway.
sub sys_getstate {
    my (undef, $system) = @_;
    return $system eq lcduname() ? $ALIVE : $UNKNOWN;
}

1;
