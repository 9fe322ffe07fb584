package network.mycelium.capsules.wasm.rewrite;

/// The features of WebAssembly that the profile omits, each with the way to build without it.
enum UnsupportedFeature {
    THREADS(
            "threads or shared memory",
            "Build it without -pthread and -matomics (Clang), or for wasm32-wasip1 without +atomics (Rust)."),
    SIMD("SIMD instructions", "Build it with -mno-simd128 (Clang) or -C target-feature=-simd128 (Rust)."),
    EXCEPTIONS(
            "exception handling",
            "Build it with -fno-exceptions and without -wasm-enable-sjlj (Clang), or with -C panic=abort (Rust)."),
    TAIL_CALLS("tail calls", "Build it with -mno-tail-call (Clang) or -C target-feature=-tail-call (Rust)."),
    MEMORY64("64-bit memory", "Build it with --target=wasm32-wasip1."),
    MULTIPLE_MEMORIES("several memories", "Build it with -mno-multimemory (Clang)."),
    GARBAGE_COLLECTION(
            "garbage collection or typed references", "Build it with -mno-gc (Clang), or run it with --image.");

    private final String description;
    private final String remedy;

    UnsupportedFeature(String description, String remedy) {
        this.description = description;
        this.remedy = remedy;
    }

    InvalidModuleException refusal() {
        return new InvalidModuleException("The module uses " + description + ", which jobs do not support. " + remedy);
    }
}
