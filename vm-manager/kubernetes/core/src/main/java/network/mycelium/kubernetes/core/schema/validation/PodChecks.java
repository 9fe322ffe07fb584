package network.mycelium.kubernetes.core.schema.validation;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.schema.type.Quantity;

/// The rules between the containers and volumes of a pod.
final class PodChecks {
    private PodChecks() {}

    static void pod(Checked pod) {
        Checked spec = pod.at("spec");
        spec(spec, List.of());
        for (Checked container : containers(spec)) {
            Checked image = container.at("image");
            image.invalidIf(!image.text().equals(image.text().strip()), "must not have leading or trailing whitespace");
        }
    }

    /// @param claims the names of the volumes that a StatefulSet adds
    static void template(Checked template, List<String> claims) {
        MetadataChecks.labelsAndAnnotations(template, template.object().child("metadata"));
        spec(template.at("spec"), claims);
    }

    private static List<Checked> containers(Checked spec) {
        return Stream.of("containers", "initContainers")
                .flatMap(list -> spec.at(list).items().stream())
                .toList();
    }

    private static void spec(Checked spec, List<String> claims) {
        Set<String> volumes = new HashSet<>();
        spec.at("volumes").items().forEach(volume -> volume.at("name").unique(volumes));
        volumes.addAll(claims);
        Set<String> names = new HashSet<>();
        for (Checked container : containers(spec)) {
            container.at("name").unique(names);
            long grace = spec.at("terminationGracePeriodSeconds").number();
            for (Checked hook : container.at("lifecycle").present("postStart", "preStop")) {
                long seconds = hook.at("sleep", "seconds").number();
                hook.at("sleep")
                        .with(seconds)
                        .invalidIf(
                                seconds < 0 || seconds > Math.max(0, grace),
                                "must be non-negative and less than terminationGracePeriodSeconds (%d)"
                                        .formatted(grace));
            }
            for (Checked mount : container.at("volumeMounts").items()) {
                Checked name = mount.at("name");
                if (!volumes.contains(name.text())) {
                    name.add(field -> FieldError.notFound(field, name.text()));
                }
            }
        }
        for (Checked container : spec.at("initContainers").items()) {
            if (!container.at("restartPolicy").is("Always")) {
                container
                        .present("lifecycle", "livenessProbe", "readinessProbe", "startupProbe")
                        .forEach(field ->
                                field.forbid("may not be set for init containers without restartPolicy=Always"));
            }
        }
        spec.at("ephemeralContainers").forbid("cannot be set on create; use the ephemeralcontainers updates instead");
        hostPorts(spec);
        if (spec.at("dnsPolicy").is("None")) {
            spec.at("dnsConfig").require("must provide `dnsConfig` when `dnsPolicy` is None");
            spec.present("dnsConfig")
                    .forEach(config -> config.at("nameservers")
                            .require("must provide at least one DNS nameserver when `dnsPolicy` is None"));
        }
        Checked deadline = spec.at("activeDeadlineSeconds");
        deadline.invalidIf(
                deadline.isSet() && (deadline.number() < 1 || deadline.number() > Integer.MAX_VALUE),
                "must be between 1 and 2147483647, inclusive");
    }

    private static void hostPorts(Checked spec) {
        Set<String> taken = new HashSet<>();
        for (Checked container : spec.at("containers").items()) {
            for (Checked port : container.at("ports").items()) {
                Checked hostPort = port.at("hostPort");
                if (hostPort.isSet()) {
                    hostPort.with("%s/%s/%d"
                                    .formatted(
                                            port.at("protocol").text(),
                                            port.at("hostIP").text(),
                                            hostPort.number()))
                            .unique(taken);
                    hostPort.invalidIf(
                            spec.at("hostNetwork").is(true)
                                    && !port.at("containerPort").is(hostPort.value()),
                            "must match `containerPort` when `hostNetwork` is true");
                }
            }
        }
    }

    static void volume(Checked volume) {
        // Kubernetes reports every source after the first one in this order.
        List<String> order =
                List.of("emptyDir", "hostPath", "secret", "persistentVolumeClaim", "downwardAPI", "configMap");
        volume.object().without("name").keySet().stream()
                .sorted(Comparator.comparingInt(
                        source -> order.contains(source) ? order.indexOf(source) : order.size()))
                .skip(1)
                .forEach(source -> volume.at(source).forbid("may not specify more than 1 volume type"));
        volume.present("secret").forEach(source -> source.at("secretName").require(""));
        volume.present("configMap").forEach(source -> source.at("name").require(""));
        volume.present("ephemeral")
                .forEach(source -> source.at("volumeClaimTemplate").require(""));
        Checked path = volume.at("hostPath", "path");
        path.invalidIf(Formats.ascends(path.text()), "must not contain '..'");
        Checked limit = volume.at("emptyDir", "sizeLimit");
        limit.forbiddenIf(
                Quantity.valueOf(limit.text()).signum() < 0, "SizeLimit field must be a valid resource quantity");
        for (Checked source : volume.at("projected", "sources").items()) {
            source.forbiddenIf(source.object().size() > 1, "may not specify more than 1 volume type per source");
            source.present("secret", "configMap")
                    .forEach(object -> object.at("name").require(""));
        }
    }

    static void toleration(Checked toleration) {
        Checked operator = toleration.at("operator");
        operator.with(operator.text())
                .invalidIf(
                        !toleration.at("key").isSet() && !operator.is("Exists"),
                        "operator must be Exists when `key` is empty, which means \"match all values and all keys\"");
        operator.invalidIf(
                operator.is("Exists") && toleration.at("value").isSet(),
                "value must be empty when `operator` is 'Exists'");
        Checked effect = toleration.at("effect");
        effect.with(effect.text())
                .invalidIf(
                        toleration.at("tolerationSeconds").isSet() && !effect.is("NoExecute"),
                        "effect must be 'NoExecute' when `tolerationSeconds` is set");
    }

    static void nodeRequirement(Checked requirement) {
        Checked operator = requirement.at("operator");
        if (!operator.is("Gt") && !operator.is("Lt")) {
            operator.invalidIf(!MetadataChecks.setOperator(requirement), "not a valid selector operator");
        } else if (requirement.at("values").items().size() != 1) {
            requirement.at("values").missing("must be specified single value when `operator` is 'Lt' or 'Gt'");
        }
    }
}
