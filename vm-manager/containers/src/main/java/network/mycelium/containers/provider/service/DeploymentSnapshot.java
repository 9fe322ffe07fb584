package network.mycelium.containers.provider.service;

import java.util.List;
import network.mycelium.containers.DeploymentStatus;

/// A [DeploymentStatus] that compares by value.
record DeploymentSnapshot(
        String name,
        String document,
        long revision,
        String address,
        int desiredReplicas,
        int readyReplicas,
        List<String> problems)
        implements DeploymentStatus {}
