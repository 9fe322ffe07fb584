package network.mycelium.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DesugarerTest {
    private static Map<String, byte[]> original() throws IOException {
        Map<String, byte[]> classes = new TreeMap<>();
        for (Class<?> member : DynamicSample.class.getNestMembers()) {
            String name = member.getName().replace('.', '/');
            try (InputStream in = member.getResourceAsStream("/" + name + ".class")) {
                classes.put(name, in.readAllBytes());
            }
        }
        return classes;
    }

    private static Map<String, byte[]> desugared() throws IOException {
        Map<String, byte[]> classes = original();
        classes.putAll(Desugarer.desugar(original()));
        return classes;
    }

    @Test
    void the_plain_code_passes_the_verifier_and_gives_the_same_results() throws Exception {
        Map<String, byte[]> classes = desugared();
        var loader = new ClassLoader(null) {
            @Override
            protected Class<?> findClass(String name) {
                byte[] bytes = classes.get(name.replace('.', '/'));
                return defineClass(name, bytes, 0, bytes.length);
            }
        };

        var sample = (Callable<?>)
                loader.loadClass(DynamicSample.class.getName()).getConstructor().newInstance();

        assertThat(sample.call()).isEqualTo(new DynamicSample().call());
    }

    @Test
    void only_strings_and_unusual_lambdas_stay_dynamic() throws Exception {
        Stream<String> sites = desugared().values().stream()
                .flatMap(bytes -> ClassFile.of().parse(bytes).methods().stream())
                .flatMap(method -> method.code().stream())
                .flatMap(code -> code.elementStream().filter(InvokeDynamicInstruction.class::isInstance))
                .map(site -> ((InvokeDynamicInstruction) site).name().stringValue());

        // One lambda widens an int, and the interface of two has an initializer.
        assertThat(sites.filter(name -> !name.matches("toString|makeConcatWithConstants")))
                .containsExactlyInAnyOrder("applyAsLong", "name", "name");
    }

    @Test
    void the_same_input_gives_the_same_bytes() throws Exception {
        assertThat(desugared()).containsExactlyEntriesOf(desugared());
    }
}
