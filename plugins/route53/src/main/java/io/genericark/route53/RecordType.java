package io.genericark.route53;

import io.genericark.aws.network.IpAddress;

/** The types of records that contain an address. */
enum RecordType {
    A,
    AAAA;

    static RecordType of(IpAddress address) {
        return address.isIpv6() ? AAAA : A;
    }
}
