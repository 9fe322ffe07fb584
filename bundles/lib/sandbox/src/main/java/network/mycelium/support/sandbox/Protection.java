package network.mycelium.support.sandbox;

/// A part of the sandbox. A host may lack any of them.
enum Protection {
    FILTER("system call filter"),
    USER("separate user"),
    MEMORY("memory limit"),
    CPU("CPU limit"),
    THREADS("thread limit");

    final String text;

    Protection(String text) {
        this.text = text;
    }
}
