package io.genericark.aws.vip.topology;

import io.genericark.aws.network.CidrBlock;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Selects the preferred routes. */
final class Preference {
    private Preference() {}

    /** The routes with the longest prefix, and of these the ones with the lowest rank, in the order given. */
    static <R> List<R> first(
            List<R> routes, CidrBlock address, Function<R, Destination> destination, ToIntFunction<R> rank) {
        List<R> matching = routes.stream()
                .filter(r -> destination.apply(r).covers(address))
                .toList();
        int longest = matching.stream()
                .mapToInt(r -> destination.apply(r).prefix(address))
                .max()
                .orElse(-1);
        List<R> longestOnes = matching.stream()
                .filter(r -> destination.apply(r).prefix(address) == longest)
                .toList();
        int best = longestOnes.stream().mapToInt(rank).min().orElse(0);
        return longestOnes.stream().filter(r -> rank.applyAsInt(r) == best).toList();
    }
}
