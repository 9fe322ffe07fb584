package network.mycelium.capsules.runner;

import java.nio.file.Path;
import java.util.Objects;

/// What a [JobRunner] runs.
public sealed interface Program {
    /// The kind of a [WasmModule], and the name of the component that runs it.
    String WASM = "wasm";

    /// The kind of a [ContainerImage].
    String IMAGE = "image";

    /// [#WASM] or [#IMAGE].
    String kind();

    /// A WASI preview 1 command.
    ///
    /// @param file the module in the binary format
    record WasmModule(Path file) implements Program {
        /// Refuses null.
        public WasmModule {
            Objects.requireNonNull(file, "file");
        }

        @Override
        public String kind() {
            return WASM;
        }
    }

    /// A container image.
    ///
    /// @param reference such as `alpine:3` or `alpine@sha256:...`
    record ContainerImage(String reference) implements Program {
        /// Refuses null.
        public ContainerImage {
            Objects.requireNonNull(reference, "reference");
        }

        @Override
        public String kind() {
            return IMAGE;
        }
    }
}
