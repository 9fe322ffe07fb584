package network.mycelium.node.provider.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.node.text.TextFile;

/// Asks for a passphrase that is not shown while it is typed, and asks again, for nobody sees a slip of the finger.
/// Where there is no terminal it is the first line of the input.
final class TypedPassphrase {
    private static final int CANCEL = 3;
    private static final int BACKSPACE = 8;
    private static final int DELETE = 127;

    private TypedPassphrase() {}

    static String read(Arguments arguments) throws IOException {
        if (!(arguments.input() instanceof CallerStreams caller)
                || caller.takeTerminal(size -> {}).isEmpty()) {
            return arguments.firstLineOf("-");
        }
        String first = ask("Passphrase for the backup: ", arguments.input(), caller.out());
        if (!ask("Repeat the passphrase: ", arguments.input(), caller.out()).equals(first)) {
            throw new IOException("The passphrases do not match. Nothing was written.");
        }
        return first;
    }

    private static String ask(String question, InputStream in, OutputStream out) throws IOException {
        out.write(question.getBytes(StandardCharsets.UTF_8));
        out.flush();
        var typed = new ByteArrayOutputStream();
        for (int key; (key = in.read()) != '\r' && key != '\n'; ) {
            if (key < 0 || key == CANCEL) {
                throw new IOException("No passphrase was given. Nothing was written.");
            }
            if (key == BACKSPACE || key == DELETE) {
                // Erases the whole line, because hidden input cannot be edited.
                typed.reset();
            } else {
                typed.write(key);
            }
        }
        out.write("\r\n".getBytes(StandardCharsets.UTF_8));
        out.flush();
        return TextFile.decode(typed.toByteArray(), "The typed passphrase").strip();
    }
}
