package network.mycelium.identity.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import network.mycelium.identity.core.document.Charter;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Signed;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.core.member.Rotation;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.core.wire.MalformedDocument;
import network.mycelium.schemas.Canonical;
import network.mycelium.schemas.FieldNames;
import network.mycelium.schemas.Schema;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Compares the readers of this module with protobuf-java on `authority.proto`.
class AuthoritySchemaTest {
    private static final Schema SCHEMA = Schema.of("mycelium/identity/v1/authority.proto");
    private static final int SETS = 12;
    private static final int DAMAGES = 20;

    private final long seed = Seeds.first();
    private final Random random = new Random(seed);
    private final Set<String> nameless = new TreeSet<>();
    private int refused;

    /// Charters and statements have their register, and their format, in another place.
    private static final Set<String> NAMELESS = Set.of("Charter.format", "Genesis.format", "Statement.key");

    private static Object plain(Object value) {
        return switch (value) {
            case Hash hash -> hash.bytes();
            case Key key -> key.message();
            case Document<?> document -> document.bytes();
            default -> value;
        };
    }

    /// Both take the bytes, or both refuse them as another form than the one of a document.
    private void compare(String message, byte[] bytes, Function<byte[], Object> reader) throws Exception {
        String shown = "seed %d: %s %s".formatted(seed, message, HexFormat.of().formatHex(bytes));
        boolean canonical = Canonical.is(SCHEMA.message(message), bytes);
        Object read;
        try {
            read = reader.apply(bytes);
        } catch (MalformedDocument e) {
            refused++;
            // What is refused for what it says is no matter of form.
            String name = message.equals("Genesis")
                    ? "genesis document"
                    : message.equals("Signed") ? "signed document" : message;
            assertThat(canonical && e.getMessage().equalsIgnoreCase("a %s is not in canonical form".formatted(name)))
                    .as("%s: %s", shown, e.getMessage())
                    .isFalse();
            return;
        }
        assertThat(canonical).as(shown).isTrue();
        nameless.addAll(FieldNames.compare(SCHEMA.message(message), bytes, read, AuthoritySchemaTest::plain));
    }

    private void compareDamaged(String message, byte[] bytes, Function<byte[], Object> reader) throws Exception {
        compare(message, bytes, reader);
        assertThat(refused).as("seed %d: %s", seed, message).isZero();
        for (int i = 0; i < DAMAGES; i++) {
            byte[] other = bytes.clone();
            other[random.nextInt(other.length)] ^= (byte) (1 << random.nextInt(8));
            compare(message, i % 4 == 0 ? Arrays.copyOf(other, random.nextInt(other.length)) : other, reader);
        }
        refused = 0;
    }

    private void compare(Signed signed, String message, Function<byte[], Object> reader) throws Exception {
        compareDamaged("Signed", signed.toBytes(), Signed::parse);
        compareDamaged(message, signed.document(), reader);
    }

    private void compareBody(byte[] document) throws Exception {
        StatementDocument statement = StatementDocument.parse(document);
        if (statement.kind().equals(MemberBody.KIND)) {
            compareDamaged(
                    "Member",
                    statement.body(),
                    body -> MemberBody.parse(statement.register().key(), body));
        } else if (statement.kind().equals(Renewal.KIND)) {
            compareDamaged("Renewal", statement.body(), Renewal::parse);
        }
    }

    @Test
    void documents_are_read_as_protobuf_reads_them() throws Exception {
        for (int i = 0; i < SETS; i++) {
            var set = new RandomSets(seed + i);
            compareDamaged("Genesis", set.genesis.bytes(), Genesis::parse);
            for (byte[] item : set.items) {
                switch (Item.parse(item)) {
                    case Item.OfCharter(Signed signed) -> compare(signed, "Charter", Charter::parse);
                    case Item.OfStatement(Signed signed) -> {
                        compare(signed, "Statement", StatementDocument::parse);
                        compareBody(signed.document());
                    }
                    case Item.OfRotation(Signed signed) -> compare(signed, "Rotation", Rotation::parse);
                    case Item.OfRoot ignored -> {}
                }
                assertThat(Canonical.is(SCHEMA.message("Item"), item)).isTrue();
            }
        }
        assertThat(nameless).isEqualTo(new TreeSet<>(NAMELESS));
    }

    @Test
    void all_schemas_of_identity_are_well_formed() {
        for (String file : List.of("authority", "membership", "join", "statements", "audit")) {
            assertThat(Schema.of("mycelium/identity/v1/" + file + ".proto").objections())
                    .isEmpty();
        }
    }
}
