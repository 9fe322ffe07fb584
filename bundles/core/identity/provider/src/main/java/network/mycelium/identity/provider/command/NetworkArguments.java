package network.mycelium.identity.provider.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.node.command.ValueType.ACCESS;
import static network.mycelium.node.command.ValueType.KEY_VALUES;
import static network.mycelium.node.command.ValueType.TEXT;
import static network.mycelium.node.command.ValueType.parsedBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.text.TextFile;

/// Arguments that several `network` commands share.
final class NetworkArguments {
    static final ValueType PEER = parsedBy(PeerId::parse);
    static final String MEMBER = "Name or peer ID of the member";
    static final String CODES = "File with one recovery code on each line, or - for one code from standard input";
    static final String SOME_PEER = "12D3KooWCuFDyKvvaiyLNavLUjVdRDMQ5LvVq9Qk2wjG83Tyf2k7";
    static final String SOME_ADDRESS = "/ip4/192.0.2.10/tcp/4001/p2p/" + SOME_PEER;

    private static final String DEFAULT_ROLES = "hypha";
    private static final int MAX_DOCUMENT = 16 << 20;

    private NetworkArguments() {}

    /// Adds the options for a new member's certificate.
    static CommandBuilder withTerms(CommandBuilder command) {
        return command.option("--access LEVEL", ACCESS.orElse("standard"), "Access level of the new member")
                .option("--roles ROLE,...", TEXT.orElse(DEFAULT_ROLES), "Roles of the new member")
                .option("--labels KEY=VALUE,...", KEY_VALUES, "Labels of the new member");
    }

    static List<String> roles(Arguments arguments) {
        return arguments.list("--roles", DEFAULT_ROLES);
    }

    /// Adds the two arguments that identify a statement.
    static CommandBuilder withStatement(CommandBuilder command) {
        return command.argument("KIND", "Kind of the statement, such as directive or member")
                .argument("KEY", "Key of the statement, such as a component's name");
    }

    /// The recovery codes that a command is given: each line of the file of `--code`, or one of the standard input.
    /// Never as an argument, where other users of the host see it.
    static List<String> codes(Arguments arguments) throws IOException {
        String from = arguments.option("--code", "");
        if (from.isEmpty()) {
            return List.of();
        }
        if (from.equals("-")) {
            return List.of(arguments.firstLineOf(from));
        }
        return lines(arguments.path(from));
    }

    /// The lines of a list, without comments, blank lines and the spaces around each.
    static List<String> lines(Path file) throws IOException {
        return TextFile.read(file)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    /// Reads a signed document: a genesis, an exported charter, a proposal or a proof.
    static byte[] document(Path file) throws IOException {
        return TextFile.bytes(file, MAX_DOCUMENT);
    }

    /// A member by its name or peer id, one that it had before too; also one that is revoked or expired, or has left.
    static Member anyMember(NetworkIdentity identity, String nameOrPeer) {
        List<Member> found = identity.memberStatuses().stream()
                .map(MemberStatus::member)
                .filter(m -> m.name().equals(nameOrPeer)
                        || m.keys().map(PeerId::toString).anyMatch(nameOrPeer::equals))
                .toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException(
                    found.isEmpty()
                            ? "There is no member %s; `network members` lists them.".formatted(nameOrPeer)
                            : "%d members are named %s; use the peer ID.".formatted(found.size(), nameOrPeer));
        }
        return found.getFirst();
    }

    /// Who signed something: a member by its name, or any peer id, for who is no member any more.
    static PeerId signer(NetworkIdentity identity, String nameOrPeer) {
        try {
            return PeerId.parse(nameOrPeer);
        } catch (IllegalArgumentException e) {
            return anyMember(identity, nameOrPeer).peer();
        }
    }

    /// Candidates for completion.
    static List<String> names(NetworkIdentity identity, String kind) {
        Stream<Member> members =
                identity.memberStatuses().stream().map(MemberStatus::member).filter(member -> !member.revoked());
        return switch (kind) {
            case "MEMBER", "OPERATOR", "--signed-by", "--validators" ->
                members.map(Member::name).toList();
            case "PEER" -> members.map(member -> member.peer().toString()).toList();
            case "--roles" -> members.flatMap(member -> member.roles().stream()).toList();
            default -> List.of();
        };
    }

    /// A new file that its owner alone reads.
    static Path ownersFile(Path file) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                : Files.createFile(file);
    }

    /// Puts recovery codes in the place of an [#ownersFile], one a line. They survive a power cut when it returns.
    static void writeCodes(Path file, List<String> codes) throws IOException {
        String lines = codes.stream().map(code -> code + "\n").collect(Collectors.joining());
        AtomicFiles.writePrivate(file, lines.getBytes(UTF_8));
    }
}
