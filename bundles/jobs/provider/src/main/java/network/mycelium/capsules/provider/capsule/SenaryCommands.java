package network.mycelium.capsules.provider.capsule;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import network.mycelium.capsules.core.senary.Senary;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.login.CallerStreams;
import org.osgi.service.component.annotations.Component;

/// The commands that convert between bytes and base 6.
@Component
public final class SenaryCommands implements CommandGroup {
    /// JSON is built in memory.
    private static final int MAX_JSON_INPUT = 1 << 20;

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "senary",
                        Command.named("encode", "Print bytes or an id in base 6")
                                .details("The text has 3.1 digits for each byte. It saves no space.")
                                .argument("[FILE]", ValueType.PATH, "The file to read. Default: standard input")
                                .option("--id ID", "Encode this CID or peer id instead")
                                .answers("{digits}")
                                .example("notes.txt")
                                .runs(SenaryCommands::encode),
                        Command.named("decode", "Print the bytes or the id that base-6 digits encode")
                                .argument("[FILE]", ValueType.PATH, "The file to read. Default: standard input")
                                .option("--id DIGITS", "Decode this CID or peer id instead")
                                .answers("{base64} | {id}")
                                .example("notes.senary")
                                .runs(SenaryCommands::decode))
                .topic(CapsuleRows.TOPIC);
    }

    private static Shown encode(Arguments a, PrintStream out) throws IOException {
        if (hasId(a) || a.has("--json")) {
            String digits = Senary.encode(hasId(a) ? bytesOf(a.text("--id")) : a.contentOf(file(a), MAX_JSON_INPUT));
            return new Shown(digits, Map.of("digits", digits));
        }
        try (InputStream in = open(a)) {
            Senary.encode(in, out);
        }
        out.println();
        return null;
    }

    private static Shown decode(Arguments a, PrintStream out) throws IOException {
        if (hasId(a)) {
            String id = idOf(Senary.decode(a.text("--id")));
            return new Shown(id, Map.of("id", id));
        }
        if (a.has("--json")) {
            byte[] bytes = Senary.decode(a.textOf(file(a), 4 * MAX_JSON_INPUT));
            return new Shown("", Map.of("base64", Base64.getEncoder().encodeToString(bytes)));
        }
        // The command's own stream escapes control characters.
        OutputStream bytes = a.input() instanceof CallerStreams caller ? caller.out() : out;
        try (InputStream in = open(a)) {
            Senary.decode(withoutByteOrderMark(in), bytes);
        }
        bytes.flush();
        return null;
    }

    /// Accepts the encodings of `TextFile`, for a stream of any length. Windows PowerShell redirects to UTF-16.
    private static InputStream withoutByteOrderMark(InputStream text) throws IOException {
        var in = new BufferedInputStream(text);
        in.mark(3);
        String start = HexFormat.of().formatHex(in.readNBytes(3));
        if (start.equals("efbbbf")) {
            return in;
        }
        in.reset();
        if (!start.startsWith("fffe") && !start.startsWith("feff")) {
            return in;
        }
        Reader characters = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_16));
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return Math.min(characters.read(), 0xff);
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                char[] read = new char[length];
                int count = characters.read(read);
                for (int i = 0; i < count; i++) {
                    buffer[offset + i] = (byte) Math.min(read[i], 0xff);
                }
                return count;
            }
        };
    }

    private static boolean hasId(Arguments a) {
        if (a.has("--id") && a.has("FILE")) {
            throw new UsageException("Give either FILE or --id.");
        }
        return a.has("--id");
    }

    private static String file(Arguments a) {
        return a.has("FILE") ? a.text("FILE") : "-";
    }

    private static InputStream open(Arguments a) throws IOException {
        return file(a).equals("-") ? a.input() : HostFiles.open(a.file("FILE"));
    }

    private static byte[] bytesOf(String id) {
        try {
            return id.startsWith("1") ? PeerId.parse(id).bytes() : Cid.parse(id).bytes();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Invalid id \"%s\": expected a whole CID or peer id.".formatted(id), e);
        }
    }

    /// A peer id that contains its key starts with 0, and a CID never does.
    private static String idOf(byte[] bytes) {
        try {
            return bytes.length > 0 && bytes[0] == 0
                    ? PeerId.parse(bytes).toString()
                    : Cid.parse(bytes).toString();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("The digits encode neither a CID nor a peer id.", e);
        }
    }
}
