package network.mycelium.launcher;

import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;
import network.mycelium.launcher.cli.Options;
import network.mycelium.launcher.client.ControlClient;
import network.mycelium.launcher.framework.CoreFramework;
import network.mycelium.launcher.home.HomeFormat;
import network.mycelium.launcher.home.HomeReset;
import network.mycelium.launcher.home.NodeHome;
import network.mycelium.launcher.home.RestoreCommand;
import network.mycelium.launcher.log.NodeLog;
import network.mycelium.launcher.log.NodeLogManager;
import network.mycelium.launcher.update.ProcessRestart;
import network.mycelium.launcher.verify.CoreChoice;
import network.mycelium.launcher.verify.CoreManifest;
import network.mycelium.launcher.verify.TrustedCore;

/// Entry point of the node process and of its command line client. Verifies the core, then hands over to
/// [CoreFramework]: no class of the core is touched before.
public final class NodeLauncher {
    private static final int MIN_CARRIERS = 4;
    /// Identities, connections and digests stay with Java's providers when a bundle inserts its own before them.
    private static final String OWN_ALGORITHMS = "Ed25519:SunEC, X25519:SunEC, XDH:SunEC, SHA-256:SUN,"
            + " HmacSHA256:SunJCE, AES/GCM/NoPadding:SunJCE, ChaCha20-Poly1305:SunJCE, SSLContext.TLSv1.3:SunJSSE";

    private NodeLauncher() {}

    public static void main(String[] args) {
        int exit;
        try {
            Options options = Options.parse(args);
            exit = run(options);
        } catch (LaunchException e) {
            (e.exitCode() == ExitCode.OK ? System.out : System.err).println(e.getMessage());
            exit = e.exitCode();
        } catch (IOException e) {
            System.err.println(NodeHome.describe(e));
            exit = ExitCode.FAILED;
        }
        System.exit(exit);
    }

    private static int run(Options options) throws LaunchException, IOException {
        List<String> command = options.command();
        if (command.isEmpty()) {
            return runNode(options);
        }
        return command.getFirst().equals(RestoreCommand.NAME)
                ? RestoreCommand.parse(options.home(), command.subList(1, command.size()))
                        .run(System.out)
                : ControlClient.run(options.home(), command);
    }

    private static int runNode(Options options) throws LaunchException, IOException {
        // Virtual threads are not preempted. With one carrier for each CPU, heartbeats would wait for a component load.
        int carriers = Math.max(MIN_CARRIERS, Runtime.getRuntime().availableProcessors());
        System.getProperties().putIfAbsent("jdk.virtualThreadScheduler.parallelism", Integer.toString(carriers));
        System.getProperties().putIfAbsent("java.util.logging.manager", NodeLogManager.class.getName());
        Security.setProperty("jdk.security.provider.preferred", OWN_ALGORITHMS);
        while (true) {
            try {
                int exit = runInHome(options);
                if (!Boolean.getBoolean(ProcessRestart.REQUEST) || CoreFramework.isShuttingDown()) {
                    return exit;
                }
            } catch (LaunchException e) {
                if (e.exitCode() != ExitCode.CORE_TAMPERED || !new ProcessRestart(options).forgetSlot(e.getMessage())) {
                    throw e;
                }
            }
            new ProcessRestart(options).run();
        }
    }

    private static int runInHome(Options options) throws LaunchException, IOException {
        try (var home = NodeHome.open(options.home())) {
            HomeFormat.checkHome(home.dir());
            var choice = new CoreChoice(home.dir(), options.dist());
            int exit;
            do {
                exit = runCore(options, home, choice);
            } while (choice.goesOn() && !CoreFramework.isShuttingDown() && !Boolean.getBoolean(ProcessRestart.REQUEST));
            return exit;
        }
    }

    /// Runs until the node is asked to stop or to switch to another core. If a core fails to start, the previous one
    /// runs.
    private static int runCore(Options options, NodeHome home, CoreChoice choice) throws LaunchException, IOException {
        NodeLog.open(home, options.interactive());
        home.tellFindings();
        HomeReset.run(home.dir());
        var trusted = TrustedCore.read(home);
        // Always: the launcher, the framework and the key of the built-in repository are of the distribution.
        CoreManifest.Verified distribution = CoreManifest.verify(options.dist(), trusted.manifests());
        trusted.check(distribution, options.acceptCore());
        HomeFormat.mark(home.dir());
        Path core = choice.choose();
        try {
            CoreManifest.Verified verified = distribution;
            if (!core.equals(options.dist())) {
                distribution.bundles().await();
                verified = CoreManifest.verify(core, trusted.manifests());
                trusted.check(verified, false);
                HomeFormat.checkCore(core, options.dist());
            }
            return new CoreFramework(options, home, core, choice, verified.bundles()).run();
        } catch (LaunchException e) {
            if (choice.isTrial()) {
                choice.reject(e.getMessage());
            } else if (e.exitCode() == ExitCode.CORE_TAMPERED && !core.equals(options.dist())) {
                choice.forget(e.getMessage());
            } else {
                throw e;
            }
            return runCore(options, home, choice);
        }
    }
}
