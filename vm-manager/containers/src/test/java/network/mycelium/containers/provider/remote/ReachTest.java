package network.mycelium.containers.provider.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.containers.provider.ssh.LocalContainers;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.Deed;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.node.login.LoginPlace.Screen;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Somebody on one node runs a program in a container of another one.
@Timeout(300)
class ReachTest {
    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final MemoryHost there = network.host(PeerId.ofPublicKey(new byte[36]));
    private final MemoryHost here = network.host(PeerId.ofPublicKey(new byte[37]));
    private final List<Deed> record = new CopyOnWriteArrayList<>();
    private final List<ExecSpec.Size> sizes = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream error = new ByteArrayOutputStream();
    private final Window window = new Window();
    private volatile Access access = Access.FULL;
    private volatile Program program;
    private LocalContainers containers;
    private final LocalMachines machines = (deployment, order) -> {
        if (order.getLast().equals("..")) {
            throw new RuntimeFault("no such snapshot");
        }
        return "{\"done\":\"%s of %s\"}".formatted(String.join(" ", order), deployment);
    };
    private Reach reach;

    /// Of this machine, as if it ran in a container.
    private final class Program implements Exec {
        private final ExecSpec spec;
        private final Process process;

        Program(ExecSpec spec) throws IOException {
            this.spec = spec;
            this.process = new ProcessBuilder(spec.command()).start();
        }

        @Override
        public OutputStream in() {
            return process.getOutputStream();
        }

        @Override
        public InputStream out() {
            return process.getInputStream();
        }

        @Override
        public InputStream err() {
            return process.getErrorStream();
        }

        @Override
        public void resize(ExecSpec.Size size) {
            sizes.add(size);
        }

        @Override
        public int waitFor() throws InterruptedException {
            return process.waitFor();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    @BeforeEach
    void open() throws IOException {
        var container =
                Fakes.of(Container.class, Map.of("exec", given -> program = new Program((ExecSpec) given.getFirst())));
        containers = name -> name.equals("web") ? Optional.of(container) : Optional.empty();
        there.handle(
                Reach.PROTOCOL,
                new ContainerStreams(
                        containers,
                        machines,
                        Fakes.of(
                                NetworkIdentity.class,
                                Map.of(
                                        "member",
                                        given -> Optional.of(member((PeerId) given.getFirst())),
                                        "note",
                                        Fakes.doing(given -> record.add((Deed) given.getFirst()))))));
        here.connect(there.id(), List.of());
        reach = new Reach(here, name -> Optional.empty(), machines);
    }

    private Member member(PeerId peer) {
        return new Member(peer, "oak", access, List.of(), Map.of(), peer, Instant.EPOCH, Instant.MAX, false, List.of());
    }

    @AfterEach
    void close() {
        network.close();
    }

    private int run(String container, Optional<Screen> screen, InputStream in, String script) throws Exception {
        return reach.run(
                there.id().toString(),
                ContainerRequest.exec(container, List.of("sh", "-c", script), screen),
                new Streams(in, out, error, window));
    }

    @Test
    void input_output_errors_and_exit_code_pass_and_the_deed_is_on_record() throws Exception {
        int exit = run(
                "web",
                Optional.empty(),
                new ByteArrayInputStream("typed".getBytes(StandardCharsets.UTF_8)),
                "cat; echo wrong >&2; exit 7");
        assertThat(exit).isEqualTo(7);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("typed");
        assertThat(error.toString(StandardCharsets.UTF_8)).isEqualTo("wrong\n");
        assertThat(record).singleElement().satisfies(deed -> {
            assertThat(deed.actor()).isEqualTo("oak");
            assertThat(deed.details()).isEqualTo("exec web: sh");
            assertThat(deed.outcome()).isEqualTo("exit 7");
        });
    }

    @Test
    void a_program_on_a_terminal_hears_of_each_size() throws Exception {
        // Before it began there.
        window.accept(new Screen("xterm", 100, 30));
        var typing = new java.io.PipedOutputStream();
        var call = Thread.ofVirtual().start(() -> {
            try (var typed = new java.io.PipedInputStream(typing)) {
                run("web", Optional.of(new Screen("xterm", 80, 24)), typed, "read line");
            } catch (Exception e) {
                error.writeBytes(e.toString().getBytes(StandardCharsets.UTF_8));
            }
        });
        await().until(() -> sizes.contains(new ExecSpec.Size(100, 30)));
        window.accept(new Screen("xterm", 300, 70));
        await().until(() -> sizes.contains(new ExecSpec.Size(300, 70)));
        assertThat(program.spec.terminal()).contains(new ExecSpec.Size(80, 24));
        assertThat(program.spec.environment()).containsEntry("TERM", "xterm");
        typing.write('\n');
        typing.flush();
        call.join();
        assertThat(error.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void a_program_ends_when_its_caller_goes_away() throws Exception {
        var call = Thread.ofVirtual().start(() -> {
            try {
                run("web", Optional.empty(), InputStream.nullInputStream(), "exec sleep 1000");
            } catch (Exception e) {
                error.writeBytes(e.toString().getBytes(StandardCharsets.UTF_8));
            }
        });
        await().until(() -> program != null && program.process.isAlive());
        here.disconnect(there.id());
        await().until(() -> !program.process.isAlive());
        call.join();
        assertThat(error.toString(StandardCharsets.UTF_8)).contains("Exception");
        await().until(() -> record.size() == 1);
    }

    @Test
    void a_program_that_reads_nothing_ends_when_its_caller_goes_away() throws Exception {
        var read = new AtomicLong();
        var seen = new AtomicLong();
        var endless = new InputStream() {
            @Override
            public int read() {
                return read(new byte[1], 0, 1);
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                read.addAndGet(length);
                return length;
            }
        };
        var call = Thread.ofVirtual().start(() -> {
            try {
                run("web", Optional.empty(), endless, "exec sleep 1000");
            } catch (Exception e) {
                error.writeBytes(e.toString().getBytes(StandardCharsets.UTF_8));
            }
        });
        // Until the program's node reads nothing more of that.
        await().during(Duration.ofMillis(300)).until(() -> {
            long before = seen.getAndSet(read.get());
            return program != null && before > 0 && before == seen.get();
        });
        here.disconnect(there.id());
        await().until(() -> !program.process.isAlive());
        call.join();
    }

    @Test
    void a_program_ends_when_nobody_takes_what_it_writes() throws Exception {
        var closed = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("closed");
            }
        };
        ContainerRequest request =
                ContainerRequest.exec("web", List.of("sh", "-c", "echo a; exec sleep 1000"), Optional.empty());
        int exit = LocalWork.run(
                containers, machines, request, new Streams(InputStream.nullInputStream(), closed, error, window));
        assertThat(exit).isNotZero();
    }

    @Test
    void a_virtual_machine_is_given_orders_and_answers_in_json() throws Exception {
        String node = there.id().toString();
        assertThat(reach.order(node, "web", "snapshot", "one")).isEqualTo(Map.of("done", "snapshot one of web"));
        assertThat(reach.order(here.id().toString(), "web", "snapshots")).isEqualTo(Map.of("done", "snapshots of web"));
        assertThatThrownBy(() -> reach.order(node, "web", "restore", ".."))
                .isInstanceOf(RuntimeFault.class)
                .hasMessage("no such snapshot");
        access = Access.STANDARD;
        assertThat(reach.order(node, "web", "snapshots")).isEqualTo(Map.of("done", "snapshots of web"));
        assertThatThrownBy(() -> reach.order(node, "web", "snapshot", "one"))
                .isInstanceOf(RuntimeFault.class)
                .hasMessageContaining("requires full access");
        assertThat(record).extracting(Deed::details).containsExactly("vm web: snapshot one", "vm web: restore ..");
    }

    @Test
    void a_forwarded_port_requires_full_access_and_is_on_record() {
        String node = there.id().toString();
        assertThatThrownBy(() -> reach.run(node, ContainerRequest.forward("db", 5432), Streams.to(out)))
                .hasMessageContaining("db has no running container");
        access = Access.STANDARD;
        assertThatThrownBy(() -> reach.run(node, ContainerRequest.forward("web", 80), Streams.to(out)))
                .hasMessageContaining("requires full access");
        assertThat(record).extracting(Deed::details).containsExactly("forward db: port 5432");
        assertThatThrownBy(() -> ContainerRequest.forward("web", 65_536)).hasMessageContaining("Invalid port 65536");
    }

    @Test
    void who_may_not_and_what_is_not_there_is_said() {
        assertThatThrownBy(() -> run("db", Optional.empty(), InputStream.nullInputStream(), "ls"))
                .isInstanceOf(RuntimeFault.class)
                .hasMessageContaining("db has no running container");
        access = Access.STANDARD;
        assertThatThrownBy(() -> run("web", Optional.empty(), InputStream.nullInputStream(), "ls"))
                .isInstanceOf(RuntimeFault.class)
                .hasMessageContaining("requires full access, and oak has standard");
        assertThat(record).extracting(Deed::outcome).containsExactly("broke off");
    }
}
