package network.mycelium.containers.provider.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.containers.provider.compose.model.ComposeLoader;
import network.mycelium.containers.provider.compose.model.ComposeLoader.Options;
import network.mycelium.containers.provider.compose.model.ComposeLoader.Source;
import network.mycelium.containers.provider.compose.model.Node;
import network.mycelium.containers.provider.compose.model.Project;
import network.mycelium.node.command.JsonText;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the loaded project with `docker-compose config`. `-Dcompose.projects=DIRECTORY` adds each `compose.yaml`
/// below a directory.
@Tag("slow")
class DockerComposeTest {
    private static final Map<String, String> ENVIRONMENT = Map.of("HOME", "/home/ada", "TAG", "7", "EMPTY", "");
    /// What Docker adds, and keys that the translation ignores or that loading uses up.
    private static final Pattern UNCOMPARED = Pattern.compile("[^/]+/(build|env_file|label_file|x-.*?)(/.*)?"
            + "|.*/(create_host_path|x-of-caller|ports/\\d+/mode|depends_on/.*/restart)");
    private static final Pattern SIZE = Pattern.compile(".*/(mem_limit|mem_reservation|shm_size|memory)");
    private static final Pattern DURATION =
            Pattern.compile(".*/(healthcheck/(interval|timeout|start_period)|stop_grace_period|delay|window)");

    private static final Map<String, String> FILES = Map.of(
            "compose.yaml", """
            name: My_Shop
            include:
              - path: db/compose.yaml
            x-defaults: &defaults
              restart: unless-stopped
              labels: [tier=front, bare]
              stop_grace_period: 90s
            services:
              web:
                <<: *defaults
                image: "web:${TAG:-1}${EMPTY:+x}${NONE-}"
                command: sh -c 'echo "a  b" $$HOME' "c\\"d" e\\ f ''
                entrypoint: run 2>&1 never
                env_file:
                  - web.env
                  - {path: raw.env, format: raw}
                  - {path: none.env, required: false}
                environment:
                  OCTAL: 0644
                  HEX: 0x1F
                  GROUPED: 1_000
                  EIGHT: 08
                  FRACTION: 1.10
                  POWER: 1e3
                  WORD: no
                  TRUTH: True
                  TIME: 22:22
                  TAG:
                  UNSET:
                  NESTED: ${NONE:-${FROM_FILE:-z}-$TAG}
                  DOLLARS: 5$ and $$TAG and $1
                  PROJECT: ${COMPOSE_PROJECT_NAME}
                  REPLACED: old
                ports:
                  - 3000
                  - 8080:80
                  - 127.0.0.1:53:53/udp
                  - "[::1]:6001:6001"
                  - 9090-9091:8080-8081
                  - 7000-7010:70
                  - 127.0.0.1::5000
                  - {target: 443, published: 8443}
                expose: [9000, 9100/udp]
                volumes:
                  - data:/data/
                  - ./site:/site:ro,z
                  - ~/keys:/keys:ro
                  - /srv:/srv:rshared
                  - /cache
                  - {type: tmpfs, target: /scratch}
                secrets: [key, {source: key, target: /etc/key}]
                configs: [{source: site, target: /etc/site}]
                extra_hosts: ["a:10.0.0.1", "b=[::1]"]
                sysctls: [net.core.somaxconn=1024]
                ulimits: {nproc: 512, nofile: {soft: 1, hard: 2}}
                tmpfs: /run
                devices: [/dev/fuse]
                healthcheck: {test: curl -f localhost || exit 1, interval: 1m30s, retries: 5}
                deploy: {replicas: "${TAG}", resources: {limits: {cpus: "0.5", memory: 1.5g}}}
                depends_on: [db]
                networks: {front: {aliases: [www]}, default: }
                cap_drop: [CHOWN]
                user: root
              worker:
                extends: {file: base/common.yaml, service: child}
                environment: [B=own]
                links: [db:database]
              debug: {image: busybox, profiles: [dev]}
              tool: {image: busybox, profiles: [ops]}
            networks: {front: }
            volumes: {data: , other: }
            secrets: {key: {environment: TAG}}
            configs: {site: {content: "tag $TAG"}}
            """,
            "second.yaml", """
            services:
              web:
                environment: [REPLACED=new]
                labels: {tier: edge}
                ports: ["8080:80", "81:81"]
                volumes: [other:/data/]
                cap_drop: !override [ALL]
                user: !reset null
                depends_on: {worker: {condition: service_healthy}}
              db:
                environment: {OVERRIDDEN: "yes"}
            """,
            ".env", "TAG=ignored\nFROM_FILE=file\nCOMPOSE_PROFILES=ops\n",
            "web.env", """
            # A comment
            export A = spaced # comment
            B="two
            lines\\t$TAG \\$TAG \\"q\\""
            C='$TAG \\n it\\'s'
            D: colon
            E=a#b
            F=${A}-${OCTAL}
            FROM_FILE
            G=
            """,
            "raw.env", "RAW=\"$TAG\" # all of it\n",
            "base/common.yaml", """
            services:
              parent: {image: worker, environment: {A: base, B: base}, volumes: ["./jobs:/jobs:ro"], command: [a]}
              child: {extends: parent, command: [b], cap_add: [NET_ADMIN]}
            """,
            "db/compose.yaml", "services: {db: {image: 'postgres:$MAJOR-$TAG', volumes: ['./init:/init:ro']}}",
            "db/.env", "MAJOR=16\nTAG=ignored\n");

    private static String program;

    @BeforeAll
    static void install() throws Exception {
        assumeTrue(Boolean.getBoolean("peers"), "Docker Compose is compared with -Ppeers");
        program = run(new ProcessBuilder("../../scripts/docker-compose", "target/docker-compose"))
                .strip();
    }

    private static String run(ProcessBuilder builder) throws Exception {
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s", builder.command()).isZero();
        return output;
    }

    @Test
    void the_model_equals_that_of_docker_compose(@TempDir Path directory) throws Exception {
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.createDirectories(directory.resolve(file.getKey()).getParent());
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        compare(List.of(directory.resolve("compose.yaml"), directory.resolve("second.yaml")));
        try (Stream<Path> more = Files.walk(Path.of(System.getProperty("compose.projects", directory + "/db")))) {
            for (Path file : more.filter(each -> each.endsWith("compose.yaml")).toList()) {
                compare(List.of(file.toAbsolutePath()));
            }
        }
    }

    private static void compare(List<Path> files) throws Exception {
        var reader = new FileDocumentReader();
        List<Source> sources = new ArrayList<>();
        var builder = new ProcessBuilder(program);
        for (Path file : files) {
            sources.add(new Source(file, reader.tree(file.toString(), Files.readString(file))));
            builder.command().addAll(List.of("-f", file.toString()));
        }
        builder.command().addAll(List.of("config", "--format", "json"));
        builder.environment().clear();
        builder.environment().putAll(ENVIRONMENT);
        var theirs = (Map<?, ?>) JsonText.parse(run(builder).replace("$$", "$"));
        Project ours = new ComposeLoader(reader, new LocalFiles(), _ -> {})
                .load(sources, new Options("", List.of(), List.of(), ENVIRONMENT));

        Map<String, String> expected = new TreeMap<>();
        ((Map<?, ?>) theirs.get("services")).forEach((name, service) -> flatten(name.toString(), service, expected));
        Map<String, String> actual = new TreeMap<>();
        ours.enabled().forEach(name -> flatten(name, ours.service(name).plain(), actual));
        assertThat(ours.name()).isEqualTo(theirs.get("name"));
        assertThat(missingIn(expected, actual))
                .as("%s, ours against Docker's", files)
                .isEqualTo(missingIn(actual, expected));
    }

    private static Map<String, String> missingIn(Map<String, String> other, Map<String, String> values) {
        Map<String, String> missing = new TreeMap<>(values);
        missing.entrySet().removeAll(other.entrySet());
        return missing;
    }

    private static void flatten(String path, Object value, Map<String, String> all) {
        switch (value) {
            case Map<?, ?> map -> map.forEach((key, inner) -> flatten(path + "/" + key, inner, all));
            case List<?> list -> {
                for (int i = 0; i < list.size(); i++) {
                    flatten(path + "/" + i, list.get(i), all);
                }
            }
            case null -> {
                if (path.matches(".*/(networks|labels)/[^/]+")) {
                    all.put(path, "");
                }
            }
            default -> {
                if (path.matches(".*/ulimits/[^/]+")) {
                    flatten(path, Map.of("soft", value, "hard", value), all);
                } else if (!UNCOMPARED.matcher(path).matches() && !value.equals(false)) {
                    all.put(path, comparable(path, new Node("", 0, "", "", value)));
                }
            }
        }
    }

    private static String comparable(String path, Node value) {
        if (SIZE.matcher(path).matches()) {
            return Long.toString(value.bytes());
        }
        if (path.endsWith("/cpus")) {
            return Double.toString(value.decimal());
        }
        return DURATION.matcher(path).matches() ? value.duration().toString() : value.text();
    }
}
