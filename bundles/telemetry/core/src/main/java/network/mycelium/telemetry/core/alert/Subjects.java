package network.mycelium.telemetry.core.alert;

import java.util.Optional;
import java.util.regex.Pattern;

/// The names under which members publish records.
final class Subjects {
    static final String GROUP = "group/";
    static final String NODE = "node/";
    static final String SILENCE = "silence/";
    static final String ACK = "ack/";

    private static final Pattern VALID =
            Pattern.compile("(?s)(group|node/\\w{1,128})/[^/]{1,64}/.{1,256}|(silence|ack)/[0-9a-f]{1,32}");

    private Subjects() {}

    static String node(String peer, String group) {
        return NODE + peer + "/" + group;
    }

    static boolean isValid(String subject) {
        return VALID.matcher(subject).matches();
    }

    static boolean hasAlerts(String subject) {
        return subject.startsWith(GROUP) || subject.startsWith(NODE);
    }

    /// The peer ID of the only member that may write a subject; empty if there is no such member.
    static Optional<String> owner(String subject) {
        return subject.startsWith(NODE) ? Optional.of(subject.split("/", 3)[1]) : Optional.empty();
    }

    /// The `FILE/GROUP` of a subject with alerts.
    static String group(String subject) {
        return subject.startsWith(NODE) ? subject.split("/", 3)[2] : subject.substring(GROUP.length());
    }
}
