package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each mechanism that docs/internals.md lists exists once. A test here names what gives a second copy away.
@Tag("core")
@Tag("smoke")
class SharedMechanismsIT {
    /// The names of the product's source files that have a match.
    private static Set<String> filesWith(String regex) throws IOException {
        return ProductSource.namesWith(Pattern.compile(regex));
    }

    @Test
    void one_class_reads_protobuf_by_hand() throws IOException {
        assertThat(filesWith("\\bclass ProtoReader\\b")).containsExactly("ProtoReader");
    }
}
