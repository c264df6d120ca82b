# Loaded by LifeKeeper's Perl scripts for what it loads itself.
package RKActionHandler;
use strict;
use warnings;
use LK;
use LKBase;

1;
