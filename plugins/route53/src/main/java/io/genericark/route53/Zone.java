package io.genericark.route53;

import java.util.Locale;

/** A hosted zone. Several may have one name. */
record Zone(String id, DnsName name, Visibility visibility) {

    /** Who can query a zone: everyone, or only the VPCs that are associated with it. */
    enum Visibility {
        PUBLIC,
        PRIVATE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public String toString() {
        return id + " (" + visibility + ")";
    }
}
