package io.genericark.core.resource;

import java.util.Locale;

/** The state of one node's copy of replicated data. Only a current copy may be put in service. */
public enum DataState {
    /** It has every acknowledged write. */
    CURRENT,
    /** It is intact, but may lack acknowledged writes. */
    OUTDATED,
    /** It cannot be read: it is being synchronised, or its disk has failed. */
    INCONSISTENT,
    /** It has writes that the owner's copy lacks, and the other way round. */
    SPLIT_BRAIN;

    /** As people read it, and as scripts write it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
