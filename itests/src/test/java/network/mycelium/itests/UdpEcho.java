package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.testkit.hosts.Host;

/// Echoes datagrams in capitals on port 7001 of a container. The images have no UDP tools, so the host's Perl runs in
/// their network namespaces.
final class UdpEcho implements AutoCloseable {
    private static final String SERVER =
            "$s = IO::Socket::INET->new(Proto => 'udp', LocalPort => 7001); $s->send(uc $m) while $s->recv($m, 99)";
    private static final String CLIENT = "alarm 2; $s = IO::Socket::INET->new(Proto => 'udp', PeerAddr => shift);"
            + " $s->send('echo'); $s->recv($m, 99); print $m";

    private final Process server;

    UdpEcho(Host host, String deployment) throws IOException {
        List<String> command = new ArrayList<>(host.prefix());
        command.addAll(List.of(perl(namespace(host, deployment), SERVER, "")));
        server = new ProcessBuilder(command).inheritIO().start();
    }

    /// Sends `echo` from a host to `ADDRESS:PORT`, and returns the response.
    static String ask(Host host, String target) throws IOException {
        return host.run("perl", "-MIO::Socket::INET", "-e", CLIENT, target);
    }

    /// The same from a container.
    static String ask(Host host, String deployment, String target) throws IOException {
        return host.run(perl(namespace(host, deployment), CLIENT, target));
    }

    private static String[] perl(String namespace, String program, String argument) {
        return new String[] {"ip", "netns", "exec", namespace, "perl", "-MIO::Socket::INET", "-e", program, argument};
    }

    private static String namespace(Host host, String deployment) throws IOException {
        Matcher found = Pattern.compile("link-netns (\\S+?)\\\\.*alias mycelium " + deployment)
                .matcher(host.run("ip", "-o", "link", "show", "type", "veth"));
        assertThat(found.find()).as("a container of " + deployment).isTrue();
        return found.group(1);
    }

    @Override
    public void close() {
        server.descendants().forEach(ProcessHandle::destroy);
        server.destroy();
    }
}
