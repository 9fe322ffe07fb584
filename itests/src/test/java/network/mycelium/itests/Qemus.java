package network.mycelium.itests;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// The QEMUs of one test, in whatever namespaces they are. Other tests have some at the same time.
///
/// @param begun when the test did
/// @param deployments whose machines they run
record Qemus(Instant begun, String... deployments) {

    List<ProcessHandle> running() {
        return ProcessHandle.allProcesses()
                .filter(process -> isOurs(process.info().commandLine().orElse("")))
                .filter(process -> process.info().startInstant().orElse(begun).isAfter(begun))
                .toList();
    }

    private boolean isOurs(String command) {
        return command.contains("qemu-system")
                && Stream.of(deployments).anyMatch(name -> command.contains("-name " + name + "-"));
    }
}
