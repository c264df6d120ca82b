package io.genericark.aws.vip.topology;

/** The id of something in EC2. Ids sort by their text. */
public interface Ec2Id extends Comparable<Ec2Id> {

    String value();

    @Override
    default int compareTo(Ec2Id other) {
        return value().compareTo(other.value());
    }
}
