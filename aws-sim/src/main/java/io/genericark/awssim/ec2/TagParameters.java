package io.genericark.awssim.ec2;

import io.genericark.awssim.http.QueryParameters;
import io.genericark.awssim.model.AwsError;
import java.util.Map;
import java.util.TreeMap;

/** The tags in a request, with EC2's rules for them. */
final class TagParameters {
    private static final int LONGEST_KEY = 128;
    private static final int LONGEST_VALUE = 256;

    private TagParameters() {}

    static Map<String, String> of(QueryParameters parameters) {
        Map<String, String> tags = new TreeMap<>();
        for (QueryParameters tag : parameters.structures("Tag")) {
            String key = tag.get("Key");
            String value = tag.find("Value").orElse("");
            if (key.isEmpty() || key.length() > LONGEST_KEY || value.length() > LONGEST_VALUE) {
                throw AwsError.invalidValue("The key of a tag has 1 to " + LONGEST_KEY
                        + " characters, and its value at most " + LONGEST_VALUE + ", unlike '" + key + "'.");
            }
            if (key.startsWith("aws:")) {
                throw AwsError.invalidValue("Tag keys starting with 'aws:' are reserved for internal use");
            }
            if (tags.put(key, value) != null) {
                throw AwsError.invalidValue("Duplicate tag key '" + key + "' specified.");
            }
        }
        return tags;
    }
}
