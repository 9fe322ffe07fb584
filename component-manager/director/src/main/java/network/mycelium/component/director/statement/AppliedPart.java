package network.mycelium.component.director.statement;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.Statement;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// A part of a file of the desired state that was applied, and the statement that held for it then. Who changes that by
/// hand takes it out of the file's care.
///
/// @param kind as the file calls it, `directives`
/// @param name of the part
/// @param number of the statement
/// @param said when that was made, in milliseconds since 1970
public record AppliedPart(String kind, String name, long number, long said) {
    /// Of a statement that has all parts of one file; its key is the file's name.
    public static final String KIND = "applied";

    private static final int MAX = 2_000;

    /// Whether this is the statement that held then.
    public boolean isOf(Statement statement) {
        return number == statement.sequence() && said == statement.issued().toEpochMilli();
    }

    public static byte[] body(List<AppliedPart> parts) {
        var out = new ProtoWriter();
        parts.forEach(part -> out.message(
                1,
                new ProtoWriter()
                        .text(1, part.kind)
                        .text(2, part.name)
                        .varint(3, part.number)
                        .varint(4, part.said)));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if there are none
    public static List<AppliedPart> of(Statement statement) {
        List<AppliedPart> parts = new ArrayList<>();
        var in = new ProtoReader(statement.body());
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                parts.add(part(in.message()));
            }
            if (parts.size() > MAX) {
                throw new IllegalArgumentException("A file has at most %d parts".formatted(MAX));
            }
        }
        return List.copyOf(parts);
    }

    private static AppliedPart part(ProtoReader in) {
        String kind = "";
        String name = "";
        long number = 0;
        long said = 0;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> kind = in.utf8();
                case 2 -> name = in.utf8();
                case 3 -> number = in.varint();
                case 4 -> said = in.varint();
                default -> {}
            }
        }
        return new AppliedPart(kind, name, number, said);
    }
}
