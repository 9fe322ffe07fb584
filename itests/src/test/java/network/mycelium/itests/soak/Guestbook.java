package network.mycelium.itests.soak;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.testkit.hosts.Http;

/// A web server that appends numbers to a file in `/data`. It responds after `fsync`.
final class Guestbook extends StatefulService {
    /// The brackets tell a whole entry from one that a power cut tore.
    private static final Pattern ENTRY = Pattern.compile("<(\\d+)>");

    private static final String SERVER = """
            cd /tmp; mkdir -p cgi-bin; echo ok >index.html
            cat >cgi-bin/add <<'END'
            #!/bin/sh
            echo "<$QUERY_STRING>" >>/data/book && sync /data/book /data && printf 'Content-Type: text/plain\\n\\nsynced'
            END
            cat >cgi-bin/all <<'END'
            #!/bin/sh
            printf 'Content-Type: text/plain\\n\\n'; { [ ! -e /data/book ] || cat /data/book; } && echo end
            END
            chmod +x cgi-bin/*; exec httpd -f -h /tmp""";

    private final int port;

    /// @param volume the value of `--volume`, with the target `/data`
    Guestbook(Cluster cluster, String name, String volume, int port) {
        super(cluster, name, volume);
        this.port = port;
    }

    @Override
    List<String> options() {
        return List.of(
                "--image",
                "busybox",
                "--publish",
                port + ":80",
                "--command",
                "sh",
                "--command=-c",
                "--command",
                SERVER);
    }

    @Override
    public Duration interval() {
        return Duration.ofMillis(Cluster.SLOW ? 2000 : 500);
    }

    private String get(int host, String path, String ending) throws IOException {
        String body = cluster.outside.call(() -> Http.get(cluster.address(host, port), path, Cluster.REQUEST));
        if (!body.strip().endsWith(ending)) {
            throw new IOException("the response to %s is incomplete".formatted(path));
        }
        return body;
    }

    @Override
    public void probe(int host) throws IOException {
        get(host, "/", "ok");
    }

    @Override
    void write(int host, long number) throws IOException {
        get(host, "/cgi-bin/add?" + number, "synced");
    }

    @Override
    public Set<Long> read() throws IOException {
        return ENTRY.matcher(get(entry(), "/cgi-bin/all", "end"))
                .results()
                .map(entry -> Long.valueOf(entry.group(1)))
                .collect(Collectors.toSet());
    }
}
