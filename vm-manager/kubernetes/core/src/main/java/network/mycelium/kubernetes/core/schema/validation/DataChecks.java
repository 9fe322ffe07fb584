package network.mycelium.kubernetes.core.schema.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.schema.type.Quantity;
import network.mycelium.node.command.JsonText;

/// The rules of ConfigMaps, Secrets, claims, quotas and roles. No error quotes the data of a Secret.
final class DataChecks {
    private static final int MAX_DATA = 1 << 20;
    private static final List<String> ACCESS_MODES =
            List.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");
    private static final Pattern QUOTA_RESOURCE = Pattern.compile(
            "((requests|limits)\\.)?(cpu|memory|ephemeral-storage)|(requests\\.)?hugepages-.*|requests\\.storage|pods|resourcequotas"
                    + "|services(\\.nodeports|\\.loadbalancers)?|replicationcontrollers|secrets|configmaps|persistentvolumeclaims");

    private DataChecks() {}

    static void configMap(Checked map) {
        Checked data = map.at("data");
        long size = 0;
        for (String key : data.object().keySet()) {
            Checked entry = data.entry(key);
            Formats.check("key", entry.with(key));
            entry.with(key).invalidIf(map.object().has("binaryData", key), "duplicate of key present in binaryData");
            size += entry.text().getBytes(UTF_8).length;
        }
        if (size + encoded(map.at("binaryData")) > MAX_DATA) {
            map.add(_ -> FieldError.tooLong("[]", MAX_DATA));
        }
    }

    /// Checks the keys of data in base64.
    ///
    /// @return the bytes of all values
    private static long encoded(Checked data) {
        long size = 0;
        for (String key : data.object().keySet()) {
            Formats.check("key", data.entry(key).with(key));
            String text = data.entry(key).text();
            size += text.length() / 4 * 3 - (text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0);
        }
        return size;
    }

    static void secret(Checked secret) {
        Checked data = secret.at("data");
        if (encoded(data) > MAX_DATA) {
            data.add(field -> FieldError.tooLong(field, MAX_DATA));
        }
        switch (secret.at("type").text()) {
            case "kubernetes.io/tls" -> List.of("tls.crt", "tls.key").forEach(key -> present(data.entry(key)));
            case "kubernetes.io/ssh-auth" -> data.entry("ssh-privatekey").require("");
            case "kubernetes.io/dockercfg" -> json(data.entry(".dockercfg"));
            case "kubernetes.io/dockerconfigjson" -> json(data.entry(".dockerconfigjson"));
            case "kubernetes.io/service-account-token" ->
                secret.at("metadata", "annotations")
                        .entry("kubernetes.io/service-account.name")
                        .require("");
            case "kubernetes.io/basic-auth" -> {
                if (data.present("username", "password").isEmpty()) {
                    List.of("username", "password")
                            .forEach(key -> data.entry(key).missing(""));
                }
            }
            default -> {}
        }
    }

    /// An empty value counts.
    private static void present(Checked entry) {
        if (!entry.isSet()) {
            entry.missing("");
        }
    }

    private static void json(Checked entry) {
        present(entry);
        String text = new String(Base64.getDecoder().decode(entry.text()), UTF_8).strip();
        entry.with("<secret contents redacted>")
                .invalidIf(entry.isSet() && !(text.startsWith("{") && JsonText.isValue(text)), "must be a JSON object");
    }

    static void claim(Checked spec) {
        Checked modes = spec.at("accessModes");
        modes.require("at least 1 access mode is required");
        List<String> names = spec.object().texts("accessModes");
        names.forEach(mode -> modes.with(mode).oneOf(ACCESS_MODES));
        modes.forbiddenIf(
                names.contains("ReadWriteOncePod") && names.stream().distinct().count() > 1,
                "may not use ReadWriteOncePod with other access modes");
        Checked size = spec.at("resources").entry("storage").with(spec.object().at("resources", "requests", "storage"));
        size.require("");
        size.invalidIf(size.isSet() && Quantity.valueOf(size.text()).signum() <= 0, "must be greater than zero");
        if (!spec.at("storageClassName").text().isEmpty()) {
            Formats.check("subdomain", spec.at("storageClassName"));
        }
    }

    static void quota(Checked spec) {
        for (String name : spec.at("hard").object().keySet()) {
            Checked limit = spec.at("hard").entry(name);
            Formats.check("qualified", limit.with(name));
            if (!name.contains("/") && !QUOTA_RESOURCE.matcher(name).matches()) {
                limit.with(name).invalid("must be a standard resource type or fully qualified");
                limit.with(name).invalid("must be a standard resource for quota");
            }
            limit.invalidIf(Quantity.valueOf(limit.text()).signum() < 0, Formats.NOT_NEGATIVE);
        }
    }

    static void rule(Checked rule) {
        Checked urls = rule.at("nonResourceURLs");
        urls.invalidIf(urls.isSet(), "namespaced rules cannot apply to non-resource URLs");
        if (!urls.isSet()) {
            rule.at("apiGroups").require("resource rules must supply at least one api group");
            rule.at("resources").require("resource rules must supply at least one resource");
        }
    }
}
