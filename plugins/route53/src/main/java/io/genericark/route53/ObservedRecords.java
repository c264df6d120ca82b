package io.genericark.route53;

import io.genericark.aws.network.IpAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * The observed state.
 *
 * @param zone the id of the hosted zone
 * @param address the address that the record should have
 * @param ttlSeconds the TTL that the record should have
 * @param records all record sets of the name
 * @param remarks further warnings
 */
record ObservedRecords(String zone, IpAddress address, long ttlSeconds, List<RecordSet> records, List<String> remarks) {
    ObservedRecords {
        records = List.copyOf(records);
        remarks = List.copyOf(remarks);
    }

    ObservedRecords with(String remark) {
        return new ObservedRecords(
                zone,
                address,
                ttlSeconds,
                records,
                Stream.concat(remarks.stream(), Stream.of(remark)).toList());
    }
}
