package network.mycelium.shell.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.node.login.Login;
import network.mycelium.node.login.LoginPlace;
import network.mycelium.node.login.LoginPlace.Screen;
import network.mycelium.shell.Shell;

/// Somebody who logs in to something on the node that is not its shell. The login is on record before it begins, and
/// again when it has ended.
///
/// @param streams of the client
record PlaceSession(Places places, LoginPlace place, String name, Shell.User user, Streams streams) {
    private static final Logger LOG = System.getLogger(PlaceSession.class.getName());
    private static final int FAILED = 1;
    /// For sshd's clients: the command could not be run.
    private static final int REFUSED = 126;

    record Streams(InputStream in, OutputStream out, OutputStream error) {}

    /// @param screen empty without a terminal
    /// @param begun is given what runs, before anything is read of it
    /// @return the exit code
    int run(String command, Optional<Screen> screen, Consumer<Login> begun) throws IOException {
        if (user.access().compareTo(place.access()) < 0) {
            end(command, "refused");
            return say("%s takes %s access, and this key has %s."
                    .formatted(name, place.access().text(), user.access().text()));
        }
        try {
            places.note(user, name, command, "begun");
        } catch (IOException e) {
            return say("Nobody logs in while that cannot be put on record: " + e.getMessage());
        }
        String outcome = "broke off";
        try (Login login = place.begin(name, command, screen)) {
            begun.accept(login);
            int exit = carry(login);
            outcome = "exit code " + exit;
            return exit;
        } catch (IOException e) {
            outcome = "failed: " + e.getMessage();
            return say(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return FAILED;
        } finally {
            end(command, outcome);
        }
    }

    /// What happened is not undone if it cannot be put on record.
    private void end(String command, String outcome) {
        try {
            places.note(user, name, command, outcome);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "what was done is not on the audit record: {0}", e.getMessage());
        }
    }

    private int carry(Login login) throws InterruptedException {
        // Not waited for: a client may keep its input open for ever.
        copy("in", streams.in(), login.in(), true);
        Thread out = copy("out", login.out(), streams.out(), false);
        Thread error = copy("error", login.error(), streams.error(), false);
        int exit = login.await();
        out.join();
        error.join();
        return exit;
    }

    /// On threads of the machine: reading from a process holds one.
    private Thread copy(String what, InputStream from, OutputStream to, boolean close) {
        return Thread.ofPlatform().daemon().name("ssh-login-" + what).start(() -> {
            try {
                byte[] buffer = new byte[8 << 10];
                for (int n; (n = from.read(buffer)) >= 0; ) {
                    to.write(buffer, 0, n);
                    to.flush();
                }
                if (close) {
                    to.close();
                }
            } catch (IOException e) {
                // One end is gone; the other one notices.
                LOG.log(Level.DEBUG, "a stream of the login to {0} ended: {1}", name, e.toString());
            }
        });
    }

    private int say(String text) throws IOException {
        streams.error().write((text + "\n").getBytes(StandardCharsets.UTF_8));
        return REFUSED;
    }
}
