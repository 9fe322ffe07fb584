package network.mycelium.containers.provider.command.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each option of `deploy` against the field that the manual gives for it.
class DeployOptionsTest {
    private static final Command DEPLOY =
            DeploymentWords.declare(Command.named("deploy", "Deploy")).runs(DeploymentWords::fields);

    private static Map<String, Object> fields(Path directory, String line) throws IOException {
        return DeploymentWords.fields(
                Arguments.parse(DEPLOY, List.of(line.split(" ", -1)), InputStream.nullInputStream(), directory));
    }

    private static Document typed(String line) throws IOException {
        return Document.of(fields(Path.of(""), line));
    }

    private static Document file(String fields) {
        Map<String, Object> all = new HashMap<>(Map.of("name", "a", "image", "a"));
        all.putAll(Document.fieldsOf("{" + fields.replace('\'', '"') + "}"));
        return Document.of(all);
    }

    private static void assertSame(Document actual, Document expected) {
        assertThat(actual.unknown()).isEmpty();
        assertThat(expected.unknown()).isEmpty();
        assertThat(actual.deployment()).isEqualTo(expected.deployment());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            --command sh --command=-c --command a,b | 'command': ['sh', '-c', 'a,b']
            --arg=--port --arg 1 --arg 1      | 'arguments': ['--port', '1', '1']
            -u 1000:100 -w /srv               | 'user': '1000:100', 'directory': '/srv'
            -e A= -e B=1 -e B=2               | 'environment': {'A': '', 'B': '2'}
            --restart on-failure              | 'restart': 'on-failure'
            --restart unless-stopped          | 'restart': 'always'
            --init --hostname db              | 'init': true, 'hostname': 'db'
            --cap-add net_raw --cap-add CAP_SYS_NICE | 'security': {'capabilities': ['CAP_NET_RAW', 'CAP_SYS_NICE']}
            --cap-drop all --read-only        | 'security': {'dropCapabilities': ['ALL'], 'readOnly': true}
            --add-host a:192.0.2.1 --add-host b=2001:db8::1 | 'extraHosts': {'a': '192.0.2.1', 'b': '2001:db8::1'}
            -l tier=web -l list=a,b=c         | 'labels': {'tier': 'web', 'list': 'a,b=c'}
            --labels disk=ssd,zone=a          | 'placement': {'labels': {'disk': 'ssd', 'zone': 'a'}}
            --roles web,edge --per-node 2     | 'placement': {'roles': ['web', 'edge'], 'perNode': 2}
            --arch x86_64,aarch64,riscv64     | 'placement': {'architectures': ['amd64', 'arm64', 'riscv64']}
            --grant r-81f2c04a --spread zone  | 'placement': {'grant': 'r-81f2c04a', 'spread': 'zone'}
            -m 1g --memory-reservation 64     | 'resources': {'memoryMiB': 1024, 'requests': {'memoryMiB': 64}}
            -m unlimited --memory-reservation 2G | 'resources': {'memoryMiB': 'unlimited', 'requests': {'memoryMiB': 2048}}
            --alias db --network-alias my_db  | 'aliases': ['db', 'my_db']
            --headless --stateful --replicas 3 | 'headless': true, 'stateful': true, 'replicas': 3
            --singleton --replicas 0          | 'singleton': true, 'replicas': 0
            --config a.conf --secret b --secret c | 'config': ['a.conf'], 'secrets': ['b', 'c']
            --port 53:5353/udp                | 'ports': [{'port': 53, 'target': 5353, 'protocol': 'udp'}]
            -p 80:80 -p 8080:80               | 'ports': [{'port': 80, 'published': 80}, {'port': 80, 'published': 8080}]
            -p 7000-7001:80-81                | 'ports': [{'port': 80, 'published': 7000}, {'port': 81, 'published': 7001}]
            -p 0.0.0.0:53:53/UDP              | 'ports': [{'port': 53, 'published': 53, 'protocol': 'udp'}]
            -p [::1]:8080:80                  | 'ports': [{'port': 80, 'published': 8080, 'publishedAddress': '::1'}]
            -v /srv:/d:nopin                  | 'volumes': [{'kind': 'host', 'source': '/srv', 'target': '/d', 'pin': false}]
            -v d:/d:encrypted,ro              | 'volumes': [{'source': 'd', 'target': '/d', 'encrypted': true, 'readOnly': true}]
            -v d:/d:size=2gib,replicated      | 'volumes': [{'kind': 'replicated', 'source': 'd', 'target': '/d', 'sizeGiB': 2}]
            --job                             | 'job': {'completions': 1, 'parallelism': 1, 'retries': 0}
            --parallelism 100                 | 'job': {'completions': 100, 'parallelism': 100}
            --completions 1000                | 'job': {'completions': 1000, 'parallelism': 1}
            --retries 0                       | 'job': {}
            --deadline 90 --job               | 'job': {'deadlineSeconds': 90}
            --schedule @daily                 | 'job': {'schedule': '@daily', 'timeZone': 'UTC'}
            --time-zone Asia/Tokyo --schedule @daily | 'job': {'schedule': '@daily', 'timeZone': 'Asia/Tokyo'}
            --depends-on db.shop:completed    | 'dependsOn': {'db.shop': 'completed'}
            """)
    void an_option_of_a_container_means_its_field(String options, String fields) throws IOException {
        assertSame(typed("--image a " + options), file(fields));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            --disk 20G --ram-backup           | 'diskGiB': 20, 'ramBackup': true
            --disk 2 --replicated-disks       | 'diskGiB': 2, 'replicated': {}
            --data-disk a:1 --data-disk b:20GiB | 'dataDisks': [{'name': 'a', 'sizeGiB': 1}, {'name': 'b', 'sizeGiB': 20}]
            --firmware UEFI --accelerator tcg | 'firmware': 'uefi', 'accelerator': 'tcg'
            --cpu-model x86-64-v3 --no-boot-check | 'cpuModel': 'x86-64-v3', 'bootCheck': false
            """)
    void an_option_of_a_vm_means_its_field(String options, String fields) throws IOException {
        assertSame(typed("--vm a " + options), file("'machine': {" + fields + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --image ghcr.io/a/b.c__d:1                   | b-c-d
            --image nginx --namespace shop               | nginx.shop
            web.default --image nginx                    | web
            web.shop --image nginx --namespace shop      | web.shop
            --vm registry.example/vms/debian:12          | debian
            --vm ./images/Debian_12.5.QCOW2              | debian-12-5
            --vm /disks/_.raw                            | disk
            --vm alpine.img                              | alpine
            """)
    void the_name_is_the_given_one_or_the_last_part_of_the_image(String line, String instance) throws IOException {
        assertThat(typed(line).deployment().instance()).isEqualTo(instance);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'resources': {'processors': 2}        | -m 64        | 'resources': {'processors': 2, 'memoryMiB': 64}
            'environment': {'A': '1', 'B': '1'}   | -e B=2       | 'environment': {'A': '1', 'B': '2'}
            'security': {'readOnly': true}        | --cap-drop ALL | 'security': {'readOnly': true, 'dropCapabilities': ['ALL']}
            'update': {'canaries': 3}             | --update blue-green | 'update': {'canaries': 3, 'strategy': 'blue-green'}
            'placement': {'grant': 'r-1', 'perNode': 2} | --grant none | 'placement': {'perNode': 2}
            'job': {'retries': 2}                 | --job        | 'job': {'retries': 2}
            'job': {'schedule': '@daily'}         | --time-zone CET | 'job': {'schedule': '@daily', 'timeZone': 'CET'}
            'machine': {'diskGiB': 8}             | --vm b       | 'machine': {'diskGiB': 8}, 'image': 'b'
            'machine': {'dataDisks': [{'name': 'x', 'sizeGiB': 1}]} | --data-disk y:2 | 'machine': {'dataDisks': [{'name': 'y', 'sizeGiB': 2}]}
            """)
    void an_update_changes_the_given_option_and_keeps_the_others(String before, String options, String after)
            throws IOException {
        Map<String, Object> patch = fields(Path.of(""), "a " + options);

        assertSame(Document.of(DeploymentDirectives.merged(file(before).fields(), patch)), file(after));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Web --image a                         | lowercase
            web. --image a                        | namespace
            a.b.c --image a                       | namespace
            --image a --remove-orphans            | requires --file
            --image a --replicas 1001             | --replicas
            --image a --singleton --replicas 2    | a singleton has one replica
            --image a --grant=                    | Missing ID
            --image a --memory-reservation 257    | exceeds the limit of 256 MiB
            --image a --restart on-failure:3      | --restart
            --image a -w srv                      | an absolute path
            --image a -e =1                       | must not be empty
            --image a --add-host db               | extraHosts
            --image a --port 65536                | port
            --image a --port 80 --port 80:81      | listed twice
            --image a -p 80:80 -p 80:81           | published twice
            --image a -p 0:80                     | name one port of the host
            --image a -p 7000-7001:80             | name one port of the host
            --image a -p 7000-7002:80-81          | differ in length
            --image a -p 80:80/sctp               | protocol
            --image a -p 300.0.0.1:80:80          | not an IP address
            --image a -v ~/d:/d                   | nodes cannot mount your files
            --image a -v src/d:/d                 | nodes cannot mount your files
            --image a -v :/d                      | expected SOURCE:TARGET
            --image a -v d:data                   | absolute path
            --image a -v d:/d -v e:/d             | /d
            --image a -v d:/d:replicated --replicas 2 | only one container may mount a replicated volume
            --image a -v d:/d:replicated,copies=2,min-copies=3 | minCopies
            --image a --depends-on db:ready       | healthy
            --image a --depends-on a.default      | cannot depend on itself
            --image a --completions 1001          | completions
            --image a --parallelism 101           | parallelism
            --image a --deadline 500ms            | --deadline
            --image a --time-zone UTC             | requires a schedule
            --image a --schedule @daily --time-zone Berlin | is not a time zone
            --image a --job -p 80:80              | cannot have ports
            --image a --job --restart always      | a job does not restart
            --image a --job --replicas 2          | job.parallelism
            --vm a --job                          | a VM cannot be a job
            --vm a --replicas 2                   | a VM has one disk
            --vm a -m unlimited                   | a VM has a fixed size
            --vm a -e A=1                         | a VM does not support
            --vm a --hostname h                   | does not support
            --vm a --replicated-disks             | requires a size
            --vm a --data-disk d:500M             | whole GiB
            --vm a --data-disk d:0                | sizeGiB
            --vm a --data-disk d:1 --data-disk d:2 | the same name
            """)
    void what_cannot_be_honoured_is_refused_with_its_reason(String line, String reason) {
        assertThatThrownBy(() -> typed(line)).hasMessageContaining(reason);
    }

    @Test
    void all_keys_of_all_files_are_installed(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("a.pub"), "\uFEFFssh-ed25519 AAAA ann\r\n\r\nssh-rsa BBBB\r\n");
        Files.writeString(directory.resolve("b.pub"), "ecdsa-sha2-nistp256 CCCC");

        Deployment vm = Document.of(fields(directory, "--vm a --ssh-key a.pub --ssh-key b.pub"))
                .deployment();

        assertThat(vm.machine().orElseThrow().keys())
                .containsExactly("ssh-ed25519 AAAA ann", "ssh-rsa BBBB", "ecdsa-sha2-nistp256 CCCC");
    }

    @Test
    void a_file_without_a_public_key_is_refused_and_its_body_is_not_shown(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("id"), "-----BEGIN KEY-----\ntulip\n-----END KEY-----\n");

        assertThatThrownBy(() -> Document.of(fields(directory, "--vm a --ssh-key id")))
                .hasMessageContaining("is not an SSH public key")
                .hasMessageNotContaining("tulip");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web.shop --image a --namespace blog | web.shop is in the namespace shop
            --image a --vm b                    | --vm cannot be combined with
            """)
    void of_two_contradicting_options_none_is_ignored(String line, String reason) {
        assertThatThrownBy(() -> typed(line)).hasMessageContaining(reason);
    }
}
