package io.genericark.aws.vip.topology;

/** A region and an account: one API endpoint with the permissions of one account. */
public record Place(String region, String account) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
        int byRegion = region.compareTo(other.region);
        return byRegion != 0 ? byRegion : account.compareTo(other.account);
    }

    @Override
    public String toString() {
        return region + " " + account;
    }
}
