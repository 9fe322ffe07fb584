package network.mycelium.capsules.runner;

import java.nio.file.Path;
import java.util.Objects;
import network.mycelium.libp2p.multiformats.Cid;

/// What a [JobRunner] runs.
public sealed interface Program {
    /// The kind of a [WasmModule], and the name of the component that runs it.
    String WASM = "wasm";

    /// The kind of a [ContainerImage].
    String IMAGE = "image";

    /// [#WASM], [#IMAGE], or the kind of a [Content].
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

    /// A file of any further kind, such as `onnx`. A node runs such a kind only while a [JobRunner] for it is
    /// registered: no job loads its component.
    ///
    /// @param profile the version of the runner's rules. The runner refuses one that it does not know
    /// @param id the CID of the file
    /// @since 1.1
    record Content(String kind, String profile, Cid id, Path file) implements Program {
        /// Refuses null.
        public Content {
            Objects.requireNonNull(kind, "kind");
            Objects.requireNonNull(profile, "profile");
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(file, "file");
        }
    }
}
