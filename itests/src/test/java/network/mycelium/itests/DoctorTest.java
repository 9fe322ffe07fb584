package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// `mycelium doctor` on a host that has each problem, in namespaces of its own.
class DoctorTest {
    private static final Path SCRIPT = Path.of("../mycelium").toAbsolutePath().normalize();
    private static final String CLOSED =
            "nft 'table inet filter { chain %1$s { type filter hook %1$s priority 0; policy drop; %2$s }; }'";

    private record Result(int exit, String output) {}

    @TempDir
    Path temp;

    @BeforeEach
    void configureAPort() throws IOException {
        Laboratory.missing().ifPresent(Assumptions::abort);
        Files.writeString(
                Files.createDirectories(temp.resolve("my home/config")).resolve("network.mycelium.libp2p.conf"),
                "# listen = /ip4/0.0.0.0/tcp/9\r\nlisten = /ip4/0.0.0.0/tcp/4001,/ip6/::/tcp/4001\r\n");
        Files.createDirectory(temp.resolve("bin"));
    }

    /// @param damage a script. `fake NAME BODY` replaces a program, and `listen PORT` occupies a port
    private Result doctor(String damage) throws IOException, InterruptedException {
        String script = """
                fake() { printf '#!/bin/sh\\n%%s\\n' "$2" >bin/$1; chmod +x bin/$1; }
                listen() { ip link set lo up; busybox httpd -p 0.0.0.0:$1; }
                %s
                PATH=$PWD/bin:$PATH exec "$0" doctor --home "$PWD/my home"
                """.formatted(damage);
        var builder = new ProcessBuilder(
                        "unshare", "--net", "--mount", "--pid", "--fork", "bash", "-ec", script, SCRIPT.toString())
                .directory(temp.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }

    static Stream<Arguments> problems() {
        String withoutMemory =
                "mount -t tmpfs none /sys/fs/cgroup; echo cpu io pids >/sys/fs/cgroup/cgroup.controllers;"
                        + " mount -t tmpfs none /boot; mkdir /boot/firmware; touch /boot/cmdline.txt /boot/firmware/cmdline.txt";
        return Stream.of(
                arguments(withoutMemory, 0, "cgroup_enable=memory to the one line of /boot/firmware/cmdline.txt"),
                arguments(
                        "echo quiet cgroup_disable=memory >line; mount --bind line /proc/cmdline; mount -t tmpfs none /boot;"
                                + " mount -t tmpfs none /sys/fs/cgroup; mkdir /sys/fs/cgroup/{cpu,pids}",
                        0,
                        "Remove cgroup_disable=memory"),
                arguments(
                        "fake systemctl '[ $4 = User ] && echo mycelium || echo loaded'",
                        0,
                        "Install the package mycelium-containers"),
                arguments(
                        "mount -t tmpfs none /sys/fs; mkdir /sys/fs/selinux; touch /sys/fs/selinux/enforce",
                        0,
                        "Install container-selinux"),
                arguments(
                        "mount -t tmpfs none /sys/fs; mkdir -p /sys/fs/selinux/booleans;"
                                + " touch /sys/fs/selinux/{enforce,context,booleans/container_use_host_all_caps};"
                                + " mount -t tmpfs none /etc/selinux; mkdir -p /etc/selinux/a/contexts;"
                                + " echo SELINUXTYPE=a >/etc/selinux/config;"
                                + " echo 'process = \"u:r:t:s0\"' >/etc/selinux/a/contexts/lxc_contexts",
                        0,
                        "cp /run/mycelium/mycelium.cil /root; semodule -i /root/mycelium.cil"),
                arguments("listen 4001", 1, "Another program listens on the node's port 4001"),
                arguments("listen 53", 0, "A DNS server listens on all addresses"),
                arguments("mount -t tmpfs -o size=9m none 'my home'", 1, "has 9 MiB free"),
                arguments("mount -t tmpfs -o ro none 'my home'", 1, "cannot write to"),
                arguments("fake date 'echo 1970'", 1, "timedatectl set-ntp true"),
                arguments("fake timedatectl 'echo no'", 0, "The clock is not synchronized"),
                arguments("fake runc 'echo runc version 1.0.0~rc93'", 0, "require runc 1.1"),
                arguments("fake runc 'exit 126'", 0, "runc does not run"),
                arguments("mount -t tmpfs none /sys/fs/cgroup", 0, "mount -t cgroup2"),
                arguments("fake uname '[ $1 = -s ] && echo Linux || echo 5.15.0-91'", 0, "require Linux 5.19"),
                arguments("export MYCELIUM_JAVA_HOME=/nowhere", 1, "There is no Java 25"),
                arguments(CLOSED.formatted("input", ""), 0, "Add the rule: iifname \"my-*\" accept"),
                arguments(
                        CLOSED.formatted("input", "tcp dport 40010 accept;"), 0, "Add the rule: tcp dport 4001 accept"),
                arguments(CLOSED.formatted("forward", ""), 0, "A forward chain drops"),
                arguments("fake firewall-cmd true; iptables -P FORWARD DROP", 0, "-I FORWARD -i my-+ -j ACCEPT"),
                arguments("fake ufw 'echo Status: active'", 0, "ufw route allow in on my-+"),
                arguments("fake firewall-cmd '[ $1 = --state ]'", 0, "--zone=trusted --add-interface=my-+"));
    }

    @ParameterizedTest
    @MethodSource("problems")
    void it_names_the_problem_or_its_fix(String damage, int exit, String expected) throws Exception {
        Result result = doctor(damage);

        assertThat(result.output()).contains(expected);
        assertThat(result.exit()).as(result.output()).isEqualTo(exit);
    }

    @Test
    void it_accepts_the_manuals_rules_and_dockers_chain() throws Exception {
        Result result = doctor(CLOSED.formatted("input", "iifname \"my-*\" accept; tcp dport { 22, 4001 } accept;")
                + "; iptables -N DOCKER-USER; iptables -P FORWARD DROP");

        assertThat(result.output()).containsPattern("ok +firewall").containsPattern("ok +ports");
        assertThat(result.exit()).as(result.output()).isZero();
    }
}
