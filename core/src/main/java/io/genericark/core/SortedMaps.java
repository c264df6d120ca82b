package io.genericark.core;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Copies of maps with one entry more or less. */
public final class SortedMaps {
    private SortedMaps() {}

    public static <K extends Comparable<K>, V> SortedMap<K, V> with(Map<K, V> map, K key, V value) {
        var more = new TreeMap<>(map);
        more.put(key, value);
        return more;
    }

    public static <K extends Comparable<K>, V> SortedMap<K, V> without(Map<K, V> map, K key) {
        var fewer = new TreeMap<>(map);
        fewer.remove(key);
        return fewer;
    }
}
