package network.mycelium.containers.images.model;

import java.time.Duration;
import java.util.List;

/// An image's `HEALTHCHECK`, with Docker's defaults filled in.
///
/// @param command the program and its arguments; exit code 0 means healthy
/// @param retries failures in a row after which the container is unhealthy
public record ImageHealth(
        List<String> command, Duration interval, Duration timeout, Duration startPeriod, long retries) {}
