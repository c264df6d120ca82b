package io.genericark.shell.migration;

import java.util.regex.Pattern;

/** Recognizes the texts that people try to import by mistake. */
public final class OtherFormats {
    private OtherFormats() {}

    /** Says what a text is that neither begins as XML nor is a detailed status display of LifeKeeper. */
    public static UnreadableConfigurationException refusal(String text) {
        if (hasLine(text, "<(cib|configuration)[\\s>]")) {
            return new UnreadableConfigurationException("it has other text before the XML of the CIB");
        }
        if (hasLine(text, "(BACKUP|LOCAL)\\h+TAG\\h+ID\\h+STATE")) {
            return new UnreadableConfigurationException(
                    "it is the short status display of LifeKeeper (lcdstatus -e or -q), which lacks most settings");
        }
        if (hasLine(text, "node \\d+:|primitive \\S+ \\S|property \\S*cib-bootstrap-options")) {
            return new UnreadableConfigurationException("it is the text of crm configure show, not the XML of the CIB");
        }
        if (hasLine(text, "Cluster Summary:|(\\* )?Current DC:")) {
            return new UnreadableConfigurationException("it is the status of a Pacemaker cluster, not its CIB");
        }
        if (hasLine(text, "(Corosync|Pacemaker) Nodes:|Resource: \\S+ \\(class=")) {
            return new UnreadableConfigurationException("it is the text of pcs config, not the XML of the CIB");
        }
        return new UnreadableConfigurationException(
                "it is neither a CIB of Pacemaker nor a detailed status display of LifeKeeper for Linux");
    }

    private static boolean hasLine(String text, String beginning) {
        return Pattern.compile("(?m)^\\h*(" + beginning + ")").matcher(text).find();
    }
}
