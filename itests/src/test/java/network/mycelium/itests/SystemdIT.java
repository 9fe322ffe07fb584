package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The life of the Debian packages on one host with systemd, cgroup v2 and AppArmor. Each test builds on those before.
@Timeout(value = 40, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("docs")
class SystemdIT {
    /// Training takes minutes in an emulator, and `PackagesIT` covers it.
    private static final String APT = "MYCELIUM_TRAIN_AFTER=never DEBIAN_FRONTEND=noninteractive apt-get -y ";

    private static final String SERVICE = "/system.slice/mycelium.service";
    private static final String NODE = "systemctl show --value -p MainPID mycelium";
    private static final String IS_READY =
            "journalctl _SYSTEMD_INVOCATION_ID=$(systemctl show --value -p InvocationID mycelium) | grep 'ready in'";
    private static final String TRACES = """
            ls /run/netns /run/mycelium/*/runc /sys/class/net 2>/dev/null | grep -v -e : -e '^$'
            find /sys/fs/cgroup -name '*mycelium*'
            findmnt -rn -o TARGET | grep mycelium || true
            losetup --list
            nft list tables | grep my- || true
            ip -4 route show table all
            grep -H . /proc/sys/net/ipv4/conf/*/forwarding
            for name in httpd sleep java runc; do pgrep -ax $name || true; done
            """;
    private static final String COMPOSE = """
            name: site
            services:
              web:
                image: busybox
                command: [sh, -c, 'echo run >>/data/runs; chown 77 /data/runs; exec httpd -f -p 80 -h /data']
                ports: ['8080:80']
                volumes: ['data:/data']
                mem_limit: 32m
                cpus: 0.5
                cap_add: [SYS_ADMIN]
                security_opt: ['seccomp=unconfined']
              free:
                image: busybox
                command: [sleep, infinity]
                cap_add: [SYS_ADMIN]
                security_opt: ['seccomp=unconfined', 'apparmor=unconfined']
            volumes:
              data:
            """;

    @TempDir
    static Path temp;

    private static DebianHost host;
    private static String cleanHost;

    @BeforeAll
    static void boot() throws Exception {
        Assumptions.assumeTrue(Boolean.getBoolean("packages"), "packages are tried with -Ppackages alone");
        for (String tool : List.of("mmdebstrap", "qemu-system-x86_64", "ssh", "umoci")) {
            Assumptions.assumeTrue(
                    CleanRoot.run("which", tool).exit() == 0, "packages are not tried: " + tool + " is missing");
        }
        Path node = InstalledDistribution.dist(temp, "debian");
        String containers = node.getFileName().toString().replaceFirst("(_.*_).*", "-containers$1all.deb");
        Path image = temp.resolve("busybox.tar");
        String pack = "tar -C \"$(\"$0\" busybox)\" -cf \"$1\" .";
        CleanRoot.run("sh", "-c", pack, ForeignPeers.checkout().resolve("scripts/image"), image)
                .ok();

        Path cache = temp.resolve("cache.tar");
        String train = "dpkg-deb -x $0 $1; cd $1/usr/lib/mycelium; ./mycelium train; tar -cf $2 node.aot node.aot.key";
        CleanRoot.run("sh", "-ec", train, node, temp.resolve("trained"), cache).ok();

        host = new DebianHost(temp, "apparmor");
        host.boot("");
        host.copy(node, "node.deb");
        host.copy(node.resolveSibling(containers), "containers.deb");
        host.copy(PackagesIT.newer(node, temp), "newer.deb");
        host.copy(image, "/srv/busybox.tar");
        host.copy(Files.writeString(temp.resolve("compose.yaml"), COMPOSE), "compose.yaml");
        // As after the move of a disk: the emulator's CPU has fewer instructions than the one that trained it.
        host.copy(cache, "cache.tar");
        host.run("mkdir /var/cache/mycelium; tar -xf cache.tar -C /var/cache/mycelium")
                .ok();
        cleanHost = host.output(TRACES);
    }

    @AfterAll
    static void end() {
        if (host != null) {
            host.close();
        }
    }

    @Test
    @Order(1)
    void the_service_is_unprivileged_and_names_the_step_to_containers() throws Exception {
        host.run(APT + "install ./node.deb; systemctl start mycelium").ok();
        host.eventually(IS_READY);
        host.run("mycelium init --network-name lab; mycelium container import --yes /srv/busybox.tar busybox")
                .ok();

        assertThat(user()).isEqualTo("mycelium");
        assertThat(host.output("mycelium doctor")).contains("Install the package mycelium-containers");
        host.eventually("mycelium node health 2>&1 | grep 'install the package mycelium-containers'");
    }

    @Test
    @Order(2)
    void a_worker_is_limited_within_the_services_cgroup() throws Exception {
        assertWorkerIsLimited();
    }

    @Test
    @Order(3)
    void the_second_package_lets_containers_run_in_a_delegated_scope() throws Exception {
        host.run(APT + "install ./containers.deb").ok();
        host.eventually(IS_READY);
        host.run("mycelium deploy -f compose.yaml --wait 20m").ok();

        assertThat(runs()).isEqualTo(1);
        String group = host.output("cut -d: -f3 /proc/$(pgrep -x httpd)/cgroup");
        assertThat(group).matches("/system.slice/mycelium-\\w+\\.scope/web.*");
        String unit = Path.of(group).getParent().getFileName().toString();
        assertThat(host.output("systemctl show -p Delegate -p ActiveState " + unit))
                .contains("Delegate=yes", "ActiveState=active");
        // systemd would undo limits in a cgroup that it has not delegated.
        assertThat(host.output("systemctl daemon-reload; cd /sys/fs/cgroup%s; cat memory.max cpu.max".formatted(group)))
                .isEqualTo("33554432\n50000 100000");
        assertThat(inside("web.site", "dd if=/dev/zero of=/dev/null bs=64M count=1; echo dd=$?"))
                .contains("dd=137");
        assertWorkerIsLimited();
        assertThat(host.output("find /sys/fs/cgroup -maxdepth 1 -name '*mycelium*'"))
                .isEmpty();
    }

    @Test
    @Order(4)
    void app_armor_denies_what_capabilities_allow_unless_a_deployment_asks() throws Exception {
        String acts = """
                cat /proc/1/attr/current /proc/self/attr/current
                mount -t tmpfs none /tmp && echo mounted
                umount /proc/sys && cat /proc/sys/kernel/panic >/proc/sys/kernel/panic && echo tuned
                sleep 99 & kill $! && echo signalled
                echo 5 >/proc/self/oom_score_adj && ls -l /proc/1/exe && echo usual""";

        assertThat(inside("web.site", acts))
                .contains("mycelium-default (enforce)", "signalled", "usual")
                .doesNotContain("unconfined", "mounted", "tuned");
        assertThat(inside("free.site", acts)).contains("unconfined", "mounted", "tuned");
    }

    @Test
    @Order(5)
    void a_tenant_cannot_write_its_cgroup() throws Exception {
        host.run("""
                mycelium container namespace set shop --memory 512M
                mycelium deploy job.shop --image busybox --memory 32M --command sleep --command infinity --wait 20m
                """).ok();

        assertThat(inside("job.shop", """
                        cd /sys/fs/cgroup
                        echo max >memory.max || mkdir more || mount -o remount,rw . || echo refused
                        cat memory.max /proc/self/uid_map /proc/self/attr/current""")).contains("refused", "33554432", "1073741824", "mycelium-default (enforce)");
    }

    @Test
    @Order(6)
    void the_rules_return_after_a_reload_of_nftables() throws Exception {
        String tables = host.output("nft list tables | grep my- | grep -v counters | sort");

        host.run("systemctl start nftables; systemctl reload nftables").ok();

        host.eventually("[ \"$(nft list tables | grep my- | grep -v counters | sort)\" = '%s' ]".formatted(tables));
        assertThat(runs()).isEqualTo(1);
    }

    @Test
    @Order(7)
    void containers_outlive_a_crash_of_the_node() throws Exception {
        String server = host.output("pgrep -x httpd");

        crash();

        host.eventually(IS_READY);
        assertThat(runs()).isEqualTo(1);
        assertThat(host.output("pgrep -x httpd")).isEqualTo(server);
        assertThat(inside("web.site", "cat /proc/self/attr/current")).contains("mycelium-default");
    }

    @Test
    @Order(8)
    void an_upgrade_restarts_the_node_and_its_containers() throws Exception {
        host.run(APT + "install ./newer.deb").ok();

        assertThat(runs()).isEqualTo(2);
        assertThat(user()).isEqualTo("root");
    }

    @Test
    @Order(9)
    void after_a_reboot_without_the_memory_controller_containers_run_with_a_warning() throws Exception {
        host.reboot("cgroup_disable=memory");

        assertThat(runs()).isEqualTo(3);
        assertThat(host.run("mycelium node health").output()).contains("memory limits are not enforced");
        assertThat(host.output("mycelium doctor")).contains("Remove cgroup_disable=memory");
    }

    @Test
    @Order(10)
    void a_stop_leaves_nothing_on_the_host() throws Exception {
        host.run("systemctl stop mycelium").ok();

        assertThat(host.output("systemctl show --value -p Result mycelium")).isEqualTo("success");
        assertThat(host.output(TRACES)).isEqualTo(cleanHost);
    }

    @Test
    @Order(11)
    void a_purge_removes_what_a_killed_node_left_and_keeps_the_data() throws Exception {
        host.run("systemctl start mycelium").ok();
        assertThat(runs()).isEqualTo(4);
        host.run("""
                mkdir /run/systemd/system/mycelium.service.d
                printf '[Service]\\nRestart=no\\n' >/run/systemd/system/mycelium.service.d/once.conf
                systemctl daemon-reload
                """).ok();
        crash();
        assertThat(host.output(TRACES)).contains("httpd", "table inet my-", "/mounted");

        assertThat(host.output(APT + "purge mycelium mycelium-containers")).contains("stay in /var/lib/mycelium");

        assertThat(host.output(TRACES)).isEqualTo(cleanHost);
        assertThat(host.output("""
                        cd /var/lib/mycelium/state; test -s node.key
                        mount -o ro containers/volumes/*/image /mnt; stat -c '%u %s' /mnt/data/runs""")).isEqualTo("77 16");
    }

    private static String user() throws Exception {
        return host.output("stat -c %%U /proc/$(%s)".formatted(NODE));
    }

    private static void crash() throws Exception {
        String node = host.output(NODE);
        host.run("kill -KILL " + node).ok();
        host.eventually("[ $(%s) != %s ]".formatted(NODE, node));
    }

    /// How often the web server has started, as it tells through its published port.
    private static long runs() throws Exception {
        host.eventually("curl -fsS -m 30 localhost:8080/runs");
        return host.get("/runs").ok().output().lines().count();
    }

    private static String inside(String deployment, String script) throws Exception {
        return host.output("mycelium exec %s -- sh -c '%s'".formatted(deployment, script));
    }

    /// A worker's cgroup lasts only as long as its process, so it is watched during the job.
    private static void assertWorkerIsLimited() throws Exception {
        assertThat(host.output("""
                        cd "$(mktemp -d)"; chmod 777 .; mkdir in; echo $RANDOM words >in/text
                        mycelium component load wasm; mycelium wasm sample count.wasm
                        while sleep 1; do
                          grep -sH . /sys/fs/cgroup%s/mycelium-worker-*/memory.max || true
                        done >seen 2>&1 &
                        trap "kill $!" EXIT
                        mycelium run count.wasm --input in/ --no-cache
                        sort -u seen; mycelium wasm status
                        """.formatted(SERVICE)))
                .contains("2 words", "memory limit, CPU limit, thread limit")
                .containsPattern("memory.max:\\d+");
    }
}
