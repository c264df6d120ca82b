package io.genericark.aws.vip.topology;

import java.util.Optional;

/**
 * A place that could not be read. Its contents are unknown, which does not mean absent.
 *
 * @param account the account; all accounts of the region if empty
 * @param reason why, as a clause for messages
 */
public record UnreadPlace(String region, Optional<String> account, String reason) {
    /** Whether it covers this place. */
    public boolean is(Place place) {
        return region.equals(place.region())
                && account.map(place.account()::equals).orElse(true);
    }

    @Override
    public String toString() {
        return account.map(a -> region + " " + a).orElse(region);
    }
}
