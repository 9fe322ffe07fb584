package network.mycelium.containers.images.unpack;

/// What a layer may do at most.
///
/// @param entries files of all kinds in one layer
/// @param folders the limit of directories; each stays in memory while the layer is unpacked
/// @param bytes of all files together
/// @param privileges whether files keep what gives rights to those who run them: setuid, setgid, capabilities
public record UnpackRules(int entries, int folders, long bytes, boolean privileges) {
    /// 500,000 files, 100,000 directories and 32 GiB. Privilege bits are retained,
    /// because they take effect only in a container that is allowed to use them.
    public static final UnpackRules USUAL = new UnpackRules(500_000, 100_000, 32L << 30, true);
}
