package network.mycelium.incremental;

import java.nio.file.Path;
import java.util.List;

/// A Maven module, as far as its fingerprints depend on it.
///
/// @param inputs files outside of its directory that it is built from
/// @param dependencies directories of the modules that its jar is built with
/// @param testDependencies directories of the modules that only its tests need
/// @param fixtureDependencies directories of the modules whose test jars its tests need
record BuildModule(
        Path directory,
        List<Path> inputs,
        List<Path> dependencies,
        List<Path> testDependencies,
        List<Path> fixtureDependencies) {

    Path stamp(Step step) {
        return directory.resolve("target/stamps").resolve(step.name());
    }
}
