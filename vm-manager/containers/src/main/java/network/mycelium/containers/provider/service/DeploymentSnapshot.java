package network.mycelium.containers.provider.service;

import java.util.List;
import java.util.Map;
import network.mycelium.containers.DeploymentStatus;
import network.mycelium.containers.ReplicaStatus;

/// A [DeploymentStatus] that compares by value.
record DeploymentSnapshot(
        String name,
        String document,
        long revision,
        String address,
        int desiredReplicas,
        int readyReplicas,
        List<String> problems,
        List<ReplicaStatus> replicas,
        String signedDocument,
        Map<String, Long> volumeSizes)
        implements DeploymentStatus {}
