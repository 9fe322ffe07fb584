package network.mycelium.shell.provider.script;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.shell.provider.command.Commands;
import org.apache.felix.gogo.jline.Posix;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Job;
import org.apache.felix.service.command.Process;

/// Gogo's `cat`, `echo`, `head` and the like, without colours and with this shell's error messages.
final class TextCommands extends Posix {
    TextCommands() {
        // Only `watch`, which is not offered, needs the `CommandProcessor`.
        super(null);
    }

    /// A failure is printed and sets the exit status, so that `||` works.
    Object call(String name, CommandSession session, List<String> arguments) throws InterruptedException {
        Process process = Process.Utils.current();
        String[] argv = Stream.concat(Stream.of(name), arguments.stream()).toArray(String[]::new);
        try {
            run(session, new WithoutTerminal(process), argv);
            if (name.equals("cd")) {
                ScriptSession.changeDirectory(session, session.currentDir().normalize());
            }
        } catch (HelpException e) {
            process.out().println(e.getMessage());
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            process.err().println(name + ": " + Commands.message(e));
            process.error(e instanceof IllegalArgumentException ? 2 : 1);
        }
        return null;
    }

    /// The shell shows escape sequences as text, so a command must not take its output for a terminal.
    private record WithoutTerminal(Process process) implements Process {
        @Override
        public InputStream in() {
            return process.in();
        }

        @Override
        public PrintStream out() {
            return process.out();
        }

        @Override
        public PrintStream err() {
            return process.err();
        }

        @Override
        public Job job() {
            return process.job();
        }

        @Override
        public boolean isTty(int descriptor) {
            return false;
        }

        @Override
        public void error(int status) {
            process.error(status);
        }
    }
}
