package network.mycelium.capsules.wasm.wasi;

/// The error numbers of WASI that this implementation returns.
enum Errno {
    BADF(8),
    EXIST(20),
    ILSEQ(25),
    INVAL(28),
    ISDIR(31),
    MFILE(33),
    NAMETOOLONG(37),
    NOENT(44),
    NOTDIR(54),
    NOTEMPTY(55),
    NOTSOCK(57),
    NOTSUP(58),
    PERM(63),
    ROFS(69),
    SPIPE(70);

    final int code;

    Errno(int code) {
        this.code = code;
    }

    /// Fails the present call with this number if the condition holds.
    void raiseIf(boolean condition) {
        if (condition) {
            throw new Failure(this);
        }
    }

    /// Ends a call, which then returns the number.
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        final Errno errno;

        Failure(Errno errno) {
            super(errno.name(), null, false, false);
            this.errno = errno;
        }
    }
}
