package network.mycelium.repository;

import java.net.URI;

/// A file that turns an earlier version of a bundle into a later one, as a signed index lists it.
///
/// @param base SHA-256 of the earlier version
/// @param sha256 SHA-256 of the delta
/// @param size length of the delta in bytes
/// @param location where the index says that the delta is
/// @since 1.5
public record BundleDelta(String base, String sha256, long size, URI location) {}
