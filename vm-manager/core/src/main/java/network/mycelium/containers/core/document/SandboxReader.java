package network.mycelium.containers.core.document;

import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mycelium.containers.core.Sandbox;
import network.mycelium.containers.core.Sandbox.Ulimit;
import network.mycelium.support.json.Fields;

/// Reads the fields of a [Sandbox].
final class SandboxReader {
    private static final Pattern HOSTNAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,252}");
    private static final Pattern DROPPED = Pattern.compile("ALL|CAP_[A-Z_]{1,32}");
    /// Those that belong to a namespace. Any other would change the host.
    private static final Pattern SYSCTL = Pattern.compile("(net|fs\\.mqueue)(\\.[a-z0-9_-]{1,64}){1,6}"
            + "|kernel\\.(msgmax|msgmnb|msgmni|sem|shmall|shmmax|shmmni|shm_rmid_forced)");
    private static final List<String> ULIMITS =
            List.of("as core cpu data fsize locks memlock msgqueue nice nofile nproc rss rtprio rttime sigpending stack"
                    .split(" "));
    private static final int DEFAULT_SHM_MIB = 64;

    private SandboxReader() {}

    static Sandbox read(Fields fields, Fields security) {
        List<String> dropped = security.texts("dropCapabilities", DeploymentReader.MOST_ITEMS);
        for (String capability : dropped) {
            if (!DROPPED.matcher(capability).matches()) {
                throw security.fault(
                        "dropCapabilities",
                        Fields.shown(capability) + " is neither ALL nor a capability, such as CAP_CHOWN");
            }
        }
        return new Sandbox(
                fields.truth("init", false),
                fields.text("hostname", "", HOSTNAME, "a host name of up to 64 letters, digits, dots and hyphens"),
                extraHosts(fields),
                ulimits(fields),
                sysctls(fields),
                fields.whole("shmMiB", DEFAULT_SHM_MIB, 1, 1L << 30),
                dropped,
                security.truth("noNewPrivileges", false),
                security.truth("appArmor", true));
    }

    private static Map<String, String> extraHosts(Fields fields) {
        Map<String, String> hosts = fields.pairs("extraHosts", DeploymentReader.MOST_ITEMS);
        hosts.forEach((name, address) -> {
            if (!HOST.matcher(name).matches()) {
                throw fields.fault("extraHosts", Fields.shown(name) + " is not a host name");
            }
            if (!address.equals(Sandbox.HOST_GATEWAY) && !isAddress(address)) {
                throw fields.fault(
                        "extraHosts." + name, Fields.shown(address) + " is neither an IP address nor host-gateway");
            }
        });
        return hosts;
    }

    private static boolean isAddress(String text) {
        if (!text.matches("(\\d{1,3}\\.){3}\\d{1,3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+")) {
            return false;
        }
        try {
            var _ = InetAddress.ofLiteral(text);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static Map<String, Ulimit> ulimits(Fields fields) {
        Fields all = fields.object("ulimits");
        Map<String, Ulimit> limits = new TreeMap<>();
        for (String name : fields.names("ulimits", DeploymentReader.MOST_ITEMS)) {
            if (!ULIMITS.contains(name)) {
                throw fields.fault(
                        "ulimits", "\"%s\" is none of %s".formatted(Fields.shown(name), String.join(", ", ULIMITS)));
            }
            Fields limit = all.object(name);
            if (!limit.has("soft") || !limit.has("hard")) {
                throw all.fault(name, "expected soft and hard, each a number, or -1 for unlimited");
            }
            long soft = limit.whole("soft", 0, -1, Long.MAX_VALUE);
            long hard = limit.whole("hard", 0, -1, Long.MAX_VALUE);
            if (Long.compareUnsigned(soft, hard) > 0) {
                throw limit.fault("soft", "this must not exceed the hard limit");
            }
            limit.done();
            limits.put(name, new Ulimit(soft, hard));
        }
        return Collections.unmodifiableMap(limits);
    }

    private static Map<String, String> sysctls(Fields fields) {
        Map<String, String> sysctls = fields.pairs("sysctls", DeploymentReader.MOST_ITEMS);
        for (String name : sysctls.keySet()) {
            if (!SYSCTL.matcher(name).matches()) {
                throw fields.fault(
                        "sysctls",
                        "%s would change the host: expected net.*, fs.mqueue.*, kernel.msg*, kernel.sem or kernel.shm*"
                                .formatted(Fields.shown(name)));
            }
        }
        return sysctls;
    }
}
