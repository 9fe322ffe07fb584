package network.mycelium.identity.provider.command;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.text.TextFile;

/// What the commands of scope `network` have in common in their words.
final class NetworkArguments {
    private static final int MAX_DOCUMENT = 16 << 20;

    private NetworkArguments() {}

    /// The recovery codes that a command is given: each line of the file of `--code`, or one of the standard input.
    /// Never as an argument, where others on the machine see it.
    static List<String> codes(Arguments arguments) throws IOException {
        String from = arguments.option("--code", "");
        if (from.isEmpty()) {
            return List.of();
        }
        if (from.equals("-")) {
            return List.of(arguments.firstLineOf(from));
        }
        return TextFile.read(arguments.path(from))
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
                            ? "There is no member %s; `network members` shows them.".formatted(nameOrPeer)
                            : "%d members are called %s; say which by the peer id."
                                    .formatted(found.size(), nameOrPeer));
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

    /// Names for who types one: of members, where a command takes them.
    static List<String> names(NetworkIdentity identity, String kind) {
        Stream<Member> members =
                identity.memberStatuses().stream().map(MemberStatus::member).filter(member -> !member.revoked());
        return switch (kind) {
            case "NAME", "NODE", "MEMBER" -> members.map(Member::name).toList();
            case "PEER" -> members.map(member -> member.peer().toString()).toList();
            case "--roles" -> members.flatMap(member -> member.roles().stream()).toList();
            case "--access" -> Stream.of(Access.values()).map(Access::text).toList();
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
