package io.genericark.process.windows;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The owner of an object and those who have any right to it, from the security descriptor's string (SDDL).
 *
 * @param owner a SID or its abbreviation, as all of them are
 */
record AccessList(String owner, List<String> allowed) {
    private static final String EVERYONE = "WD";
    /** The system, the group of administrators, and the built-in administrator. */
    private static final Set<String> ADMINISTRATORS = Set.of("SY", "BA", "LA");
    /** Creator owner and owner rights, which stand for the owner. */
    private static final Set<String> OF_THE_OWNER = Set.of("CO", "OW");

    private static final Set<String> DENYING = Set.of("D", "OD", "XD");
    private static final Pattern OWNER = Pattern.compile("^O:(S-[0-9-]+|[A-Z]{2})");
    /** Type, flags, rights, two GUIDs, account. */
    private static final Pattern ENTRY = Pattern.compile("\\(([A-Z]+);([A-Z]*);[^;]*;[^;]*;[^;]*;([^;)]+)");

    /** @param sddl with owner and DACL only */
    static AccessList parse(String sddl) {
        Matcher owner = OWNER.matcher(sddl);
        List<String> allowed = new ArrayList<>();
        if (!sddl.contains("D:") || sddl.contains("NO_ACCESS_CONTROL")) {
            allowed.add(EVERYONE);
        }
        for (Matcher entry = ENTRY.matcher(sddl); entry.find(); ) {
            if (!DENYING.contains(entry.group(1))) {
                allowed.add(String.valueOf(entry.group(3)));
            }
        }
        return new AccessList(owner.find() ? String.valueOf(owner.group(1)) : EVERYONE, allowed);
    }

    /** Whether the owner is an administrator or this user. */
    boolean isOurs(String user) {
        return owner.equals(user) || ADMINISTRATORS.contains(owner);
    }

    /** The accounts that have a right to the file, or to what is created in it, and are neither administrators, its owner nor this user. */
    List<String> strangers(String user) {
        return allowed.stream()
                .filter(each -> !each.equals(user) && !each.equals(owner))
                .filter(each -> !ADMINISTRATORS.contains(each) && !OF_THE_OWNER.contains(each))
                .distinct()
                .toList();
    }
}
