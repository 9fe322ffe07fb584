import com.dylibso.chicory.wabt.Wat2Wasm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Converts a module from the text format to the binary format during the build: `Assembler SOURCE TARGET`.
public final class Assembler {
    private Assembler() {}

    public static void main(String[] arguments) throws IOException {
        Path target = Path.of(arguments[1]);
        Files.createDirectories(target.getParent());
        Files.write(target, Wat2Wasm.parse(Files.readString(Path.of(arguments[0]))));
    }
}
