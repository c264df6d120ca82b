# What LifeKeeper's Perl scripts load as /etc/default/LifeKeeper.pl, which is a link to this file. It sets LKROOT and the variables in the
# file LifeKeeper next to that link, unless the action has set them; it makes the commands and the Perl library found; and it defines LKlog.
## no critic (RequireExplicitPackage, RequireLocalizedPunctuationVars) - it sets up the script that loads it
use strict;
use warnings;
use Cwd            ();
use File::Basename ();

my $root = File::Basename::dirname(Cwd::abs_path(__FILE__));
unshift @INC, "$root/lib";
$ENV{LKROOT} = $root unless $ENV{LKROOT};
$ENV{PATH}   = "$root/bin:" . ($ENV{PATH} || '/usr/sbin:/usr/bin:/sbin:/bin');

(my $settings = __FILE__) =~ s/\.pl$//;
if (-f $settings && open my $lines, '<', $settings) {
    while (my $line = <$lines>) {
        my ($name, $value) = $line =~ /^\s*(?:export\s+)?([A-Za-z_]\w*)=(.*?)\s*$/x or next;
        $value =~ s/^(["'])(.*)\1$/$2/;
        $ENV{$name} = $value unless defined $ENV{$name};
    }
    close $lines;
}

sub main::LKlog {
    print STDERR "@_\n";
    return 1;
}

1;
