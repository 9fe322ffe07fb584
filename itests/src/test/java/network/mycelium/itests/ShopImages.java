package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;

/// The images of the page on Compose files: `postgres:15`, which is configured as the official one is, and the
/// application `shop:1` and `shop:2`, which counts visits in the database.
///
/// @param directory an empty place for building them
record ShopImages(Path directory) {
    private static final String POSTGRES = """
            #!/bin/sh
            set -e
            export PGDATA=/var/lib/postgresql/data
            if [ ! -e $PGDATA/PG_VERSION ]; then
              chmod 700 $PGDATA
              echo "$POSTGRES_PASSWORD" >/tmp/password
              initdb --no-sync --auth=scram-sha-256 --pwfile=/tmp/password
              echo 'host all all all scram-sha-256' >>$PGDATA/pg_hba.conf
            fi
            exec postgres -k /tmp -c 'listen_addresses=*'
            """;
    private static final String SHOP = """
            #!/bin/sh
            [ "$1" = migrate ] || exec httpd -f -p 8000 -h /opt/shop/www
            exec psql "$DATABASE_URL" -c 'create table if not exists visits (id serial)'
            """;
    private static final String VISIT = """
            #!/bin/sh
            id=$(psql "$DATABASE_URL" -qAtc 'insert into visits default values returning id') ||
              { printf 'Status: 500 Failed\\r\\n\\r\\n'; exit; }
            printf 'Content-Type: text/plain\\r\\n\\r\\nshop %s, visit %s\\n' "$VERSION" "$id"
            """;

    /// @param founder the host with the registry
    void pushTo(Host founder) throws Exception {
        Path files = directory.resolve("files");
        script(files.resolve("postgres"), POSTGRES);
        script(files.resolve("shop"), SHOP);
        script(files.resolve("www/cgi-bin/index.cgi"), VISIT);
        Files.writeString(files.resolve("www/ready"), "ready\n");
        Path data =
                Files.createDirectories(directory.resolve("postgresql/data")).getParent();
        String layout = directory.resolve("layout").toString();
        String base = layout + ":latest";
        founder.run("cp", "-aL", ContainerNetwork.image("postgres"), layout);
        founder.run("chmod", "-R", "a+rX", files.toString());
        founder.run("chown", "-R", "101:101", data.toString());
        founder.run("umoci", "insert", "--image", base, files.toString(), "/opt/shop");
        founder.run("umoci", "insert", "--image", base, data.toString(), "/var/lib/postgresql");
        push(founder, layout, "postgres:15", "--config.entrypoint=/opt/shop/postgres", "--config.stopsignal=SIGINT");
        for (int version : List.of(1, 2)) {
            push(
                    founder,
                    layout,
                    "shop:" + version,
                    "--config.entrypoint=/opt/shop/shop",
                    "--config.env=VERSION=" + version,
                    "--clear=config.exposedports");
        }
    }

    private static void script(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true, false))
                .isTrue();
    }

    private static void push(Host founder, String layout, String name, String... settings) throws IOException {
        List<String> config = new ArrayList<>(List.of(
                "umoci",
                "config",
                "--image",
                layout + ":latest",
                "--tag=next",
                "--clear=config.cmd",
                "--clear=config.volume",
                "--config.env=PATH=/usr/lib/postgresql/15/bin:/usr/bin"));
        config.addAll(List.of(settings));
        founder.run(config.toArray(String[]::new));
        founder.run(
                "skopeo",
                "copy",
                "--quiet",
                "--dest-tls-verify=false",
                "oci:" + layout + ":next",
                "docker://127.0.0.1:" + ContainerNetwork.REGISTRY + "/" + name);
    }
}
