package network.mycelium.libp2p.provider.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.setting.UnusableSettings;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Whether the node can be reached: by its key, and on each address that it shall listen on.
@Component(configurationPid = ListenCheck.PID)
public final class ListenCheck implements HealthCheck {
    static final String PID = "network.mycelium.libp2p";
    private static final int LOG_TAIL = 1 << 18;
    /// As libp2p logs it, in a log of text or of JSON; what this check says may be in the log too.
    private static final Pattern WHY = Pattern.compile("(?m)network\\.mycelium\\.libp2p\\.[\\w.$]+"
            + "(?:(?: \\[[^\\]]*])?: |\".*?\"message\":\")"
            + "this node (?:is not on|leaves) the network[:,] (.*?)(?:\",\"exception\":.*)?$");
    private static final Pattern PORT = Pattern.compile("/(?:tcp|udp)/([1-9][0-9]*)");

    /// Of [#PID]; see the settings of this bundle for what it means.
    @interface Config {
        String[] listen() default {};
    }

    private final Path home;
    private final List<String> listen;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Host host;

    @Reference(policy = ReferencePolicy.DYNAMIC)
    volatile List<UnusableSettings> reports = List.of();

    @Activate
    public ListenCheck(BundleContext context, Config config) {
        this(
                Path.of(context.getProperty("mycelium.home")),
                Stream.of(config.listen())
                        .flatMap(text -> Stream.of(text.split(",")))
                        .map(String::strip)
                        .filter(text -> !text.isEmpty())
                        .toList());
    }

    /// @param listen what the settings say, empty if nothing
    ListenCheck(Path home, List<String> listen) {
        this.home = home;
        this.listen = listen;
    }

    @Override
    public String name() {
        return "listen";
    }

    @Override
    public Finding look() throws IOException {
        Host there = host;
        if (there == null) {
            return absent();
        }
        List<String> bound = there.addresses().stream().map(Multiaddr::toString).toList();
        List<Problem> problems = new ArrayList<>();
        for (String wanted : listen) {
            problem(wanted, bound).ifPresent(problems::add);
        }
        if (problems.isEmpty()) {
            // Another address may have the port of the one that failed.
            reports.stream()
                    .flatMap(report -> Stream.ofNullable(report.unusable().get(PID + "/listen")))
                    .forEach(why -> problems.add(new Problem(why, "run `node config %s listen=...`".formatted(PID))));
        }
        if (bound.isEmpty() && problems.isEmpty()) {
            problems.add(new Problem(
                    "the node listens on no address, so no peer can connect to it",
                    "set one: `node config %s listen=/ip4/0.0.0.0/tcp/0`; `node log --level ERROR` names the reason"
                            .formatted(PID)));
        }
        return new Finding(bound.size() + " addresses", problems);
    }

    /// What is wrong where there is no host.
    Finding absent() throws IOException {
        String why = reason();
        if (why.isEmpty()) {
            return new Finding(
                    "",
                    List.of(new Problem(
                            "this node is not on the network yet: it is still starting",
                            "retry in a moment; if it persists, see `node log --level ERROR`")));
        }
        // A key that is only locked is whole.
        boolean damaged = why.contains("node.key") && !why.contains("locked");
        String remedy = damaged
                ? "restore the file in %s (without its key this node has a different identity)"
                        .formatted(home.resolve("state"))
                : "fix that";
        return new Finding(
                "",
                List.of(new Problem(
                        "this node is not on the network: " + why,
                        remedy + ", then run `node restart`; see `node log --level ERROR`")));
    }

    private static java.util.Optional<Problem> problem(String wanted, List<String> bound) {
        try {
            Multiaddr.parse(wanted);
        } catch (IllegalArgumentException e) {
            return java.util.Optional.of(new Problem(
                    "the listen address %s is invalid: %s".formatted(wanted, e.getMessage()),
                    "correct it: `node config %s listen=/ip4/0.0.0.0/tcp/0`".formatted(PID)));
        }
        Matcher port = PORT.matcher(wanted);
        boolean open = port.find()
                ? bound.stream().anyMatch(address -> (address + "/").contains(port.group() + "/"))
                : !bound.isEmpty();
        return open
                ? java.util.Optional.empty()
                : java.util.Optional.of(new Problem(
                        "the node does not listen on " + wanted,
                        "free the port, or `node config %s listen=...` with another; `node log --level ERROR` names the reason"
                                .formatted(PID)));
    }

    /// The last one that the log has.
    private String reason() throws IOException {
        String why = "";
        try (var log = Files.newByteChannel(home.resolve("log/node.0.log"))) {
            log.position(Math.max(0, log.size() - LOG_TAIL));
            var text = new String(
                    java.nio.channels.Channels.newInputStream(log).readNBytes(LOG_TAIL), StandardCharsets.UTF_8);
            Matcher found = WHY.matcher(text);
            while (found.find()) {
                why = found.group(1).strip();
            }
        } catch (NoSuchFileException e) {
            return "";
        }
        return why;
    }
}
