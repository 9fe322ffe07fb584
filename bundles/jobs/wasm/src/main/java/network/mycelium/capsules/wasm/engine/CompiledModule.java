package network.mycelium.capsules.wasm.engine;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import run.endive.runtime.Instance;
import run.endive.runtime.Machine;
import run.endive.wasm.Parser;
import run.endive.wasm.WasmModule;

/// An archive of [ModuleCompiler], in a worker. The JVM verifies each class when the program first needs it.
final class CompiledModule extends ClassLoader {
    static final String MACHINE = "compiled.Program";
    static final String MODULE = "module.wasm";

    private final Map<String, byte[]> entries = new HashMap<>();
    private final WasmModule module;
    private Constructor<? extends Machine> machine;

    /// @throws IOException also if the archive is truncated or fails a checksum
    CompiledModule(Path archive) throws IOException {
        super(CompiledModule.class.getClassLoader());
        try (var zip = new ZipInputStream(new BufferedInputStream(Files.newInputStream(archive), 1 << 16))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), zip.readAllBytes());
            }
        }
        if (!entries.containsKey(MODULE)) {
            throw new IOException(archive + " is truncated.");
        }
        module = Parser.parse(entries.remove(MODULE));
    }

    WasmModule module() {
        return module;
    }

    Machine machine(Instance instance) {
        try {
            if (machine == null) {
                machine = loadClass(MACHINE).asSubclass(Machine.class).getConstructor(Instance.class);
            }
            return machine.newInstance(instance);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("The compiled module has no usable main class.", e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] code = entries.remove(name);
        if (code == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, code, 0, code.length);
    }
}
