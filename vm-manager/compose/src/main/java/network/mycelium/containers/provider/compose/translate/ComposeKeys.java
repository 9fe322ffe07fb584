package network.mycelium.containers.provider.compose.translate;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.containers.provider.compose.model.Node;
import network.mycelium.node.command.Suggestions;
import network.mycelium.support.json.FieldPaths;

/// The treatment of each key of the Compose specification. A key that is not here is an error.
///
/// A key covers all below it. `*` stands for a name, and list items have the key of their list. The translation
/// refuses some values of honoured keys.
final class ComposeKeys {
    enum Treatment {
        HONOURED,
        /// It has no effect, and `deploy` warns.
        IGNORED,
        REFUSED
    }

    private record Rule(Treatment treatment, String reason) {}

    private static final Pattern GROUP = Pattern.compile("(.*)\\{(.*)}");
    private static final Pattern NOTHING = Pattern.compile("(?i)|false|no?|off|\\[]|\\{}");
    private static final String HOST_NAMESPACE = "a container cannot share namespaces with its host or another service";

    /// The keys of a service.
    static final ComposeKeys SERVICE = new ComposeKeys()
            .honour("""
                    cap_add cap_drop command configs.{source,target} container_name cpu_period cpu_quota cpus
                    depends_on.*.{condition,required} deploy.{endpoint_mode,labels,mode,replicas}
                    deploy.placement.{constraints,max_replicas_per_node,preferences}
                    deploy.resources.limits.{cpus,memory,pids}
                    deploy.resources.reservations.{cpus,memory} deploy.restart_policy.{condition,max_attempts}
                    deploy.update_config.{delay,failure_action,max_failure_ratio,monitor,order,parallelism}
                    devices.{permissions,source,target} entrypoint env_file.{format,path,required} environment
                    expose extends
                    extra_hosts healthcheck.{disable,interval,retries,start_period,test,timeout} hostname image init
                    label_file labels links mem_limit mem_reservation network_mode networks.*.aliases pids_limit
                    ports.{host_ip,protocol,published,target} pre_stop.command profiles read_only restart scale
                    secrets.{source,target} security_opt shm_size stdin_open stop_grace_period stop_signal sysctls tmpfs
                    ulimits user volumes.{read_only,source,target,type} working_dir""")
            .ignore("build", "images are not built; the one that `image` names is used")
            .ignore("annotations attach develop ports.{app_protocol,name} volumes.consistency", "only Docker uses it")
            .ignore("logging", "read the output with `logs`")
            .ignore("pull_policy pull_refresh_after", "each deploy resolves the tag")
            .ignore("platform", "each node runs the image for its own architecture")
            .ignore("tty", "the container gets no terminal")
            .ignore("group_add", "the user gets no further groups")
            .ignore("dns dns_opt dns_search domainname", "containers use their node's resolver")
            .ignore("""
                    blkio_config cpu_count cpu_percent cpu_rt_period cpu_rt_runtime cpu_shares cpuset mem_swappiness
                    memswap_limit oom_kill_disable oom_score_adj storage_opt volumes.tmpfs
                    """, "only memory, CPUs and processes are limited")
            .ignore("configs.{gid,mode,uid} secrets.{gid,mode,uid}", "every user in the container can read the file")
            .ignore("depends_on.*.restart", "dependents keep running during an update")
            .ignore("deploy.restart_policy.{delay,window}", "restarts use exponential backoff")
            .ignore("deploy.rollback_config", "a failed update rolls back on all nodes")
            .ignore("healthcheck.start_interval", "the node chooses the interval during a start")
            .ignore("ports.mode", "each node publishes the port and balances over all replicas")
            .ignore(
                    "networks.*.{driver_opts,gw_priority,interface_name,link_local_ips,mac_address,priority}",
                    "a container has one interface, which its node configures")
            .ignore("mac_address", "the node chooses it")
            .ignore("volumes.bind volumes.volume.{labels,nocopy}", "mounts have no such options")
            .refuse("privileged device_cgroup_rules", "name what the container requires in cap_add and devices")
            .refuse("cgroup ipc pid userns_mode uts", HOST_NAMESPACE + "; use sidecars under x-mycelium")
            .refuse("cgroup_parent credential_spec isolation runtime", "containers run by runc, in their node's cgroup")
            .refuse("models provider use_api_socket", "this requires Docker's engine; use a service with an image")
            .refuse("external_links", "reach a service of another project as NAME.PROJECT")
            .refuse(
                    "gpus deploy.resources.reservations.{devices,generic_resources}",
                    "set resources.devices under x-mycelium, such as [gpu]")
            .refuse("networks.*.{ipv4_address,ipv6_address}", "the network assigns addresses; use the service's name")
            .refuse("post_start pre_start", "use initContainers under x-mycelium, or a service that others depend on")
            .refuse(
                    "pre_stop.{environment,privileged,user,working_dir}",
                    "the hook runs as the container's program does")
            .refuse("volumes_from volumes.image volumes.volume.subpath", "mount a whole named volume");

    /// The keys outside of services.
    static final ComposeKeys TOP = new ComposeKeys()
            .honour("""
                    configs.*.{content,environment,external,file,name} include name networks.*.{external,name}
                    secrets.*.{environment,external,file,name} services version volumes.*.{driver,external,name}""")
            .ignore("configs.*.labels networks.*.labels secrets.*.labels volumes.*.labels", "only services have labels")
            .ignore(
                    "networks.*.{attachable,driver,driver_opts,enable_ipv4,enable_ipv6,ipam}",
                    "a network only decides which services may connect")
            .refuse("networks.*.internal", "outgoing connections cannot be blocked; remove the key to allow them")
            .refuse(
                    "volumes.*.driver_opts",
                    "Docker's volume drivers are not available; use a named volume, or a path of the nodes")
            .refuse(
                    "configs.*.template_driver secrets.*.{driver,driver_opts,template_driver}",
                    "use file, environment, or external for a value of `container secret` or `container config`")
            .refuse("models", "this requires Docker's engine; use a service with an image");

    private final Map<String, Rule> rules = new TreeMap<>();

    private ComposeKeys honour(String keys) {
        return add(keys, new Rule(Treatment.HONOURED, ""));
    }

    private ComposeKeys ignore(String keys, String reason) {
        return add(keys, new Rule(Treatment.IGNORED, reason));
    }

    private ComposeKeys refuse(String keys, String alternative) {
        return add(keys, new Rule(Treatment.REFUSED, alternative));
    }

    private ComposeKeys add(String keys, Rule rule) {
        expand(keys).forEach(key -> rules.put(key, rule));
        return this;
    }

    /// `a.{b,c} d` is `a.b`, `a.c` and `d`.
    static List<String> expand(String keys) {
        return Stream.of(keys.strip().split("\\s+", -1))
                .flatMap(key -> {
                    Matcher group = GROUP.matcher(key);
                    return group.matches()
                            ? Stream.of(group.group(2).split(",", -1)).map(last -> group.group(1) + last)
                            : Stream.of(key);
                })
                .toList();
    }

    List<String> keys(Treatment treatment) {
        return rules.keySet().stream()
                .filter(key -> rules.get(key).treatment() == treatment)
                .toList();
    }

    /// Reports each key below a value that is unknown, ignored or refused.
    ///
    /// @param key of the value; empty for a service or the whole file
    void check(Node value, String key, Findings findings) {
        Rule rule = rules.get(key);
        if (rule != null) {
            report(value, rule, findings);
        } else if (value.isList()) {
            value.list().forEach(item -> check(item, key, findings));
        } else {
            Set<String> known = keysBelow(key);
            findings.attempt(() -> value.map().forEach((name, inner) -> {
                if (known.contains(name) || known.contains("*")) {
                    check(inner, FieldPaths.field(key, known.contains(name) ? name : "*"), findings);
                } else if (!name.startsWith("x-")) {
                    findings.refuse(inner, "unknown key." + Suggestions.didYouMean(name, known));
                }
            }));
        }
    }

    private Set<String> keysBelow(String key) {
        String prefix = key.isEmpty() ? "" : key + ".";
        return rules.keySet().stream()
                .filter(each -> each.startsWith(prefix))
                .map(each -> each.substring(prefix.length()).split("\\.", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// A value such as `privileged: false` asks for nothing.
    private static void report(Node value, Rule rule, Findings findings) {
        if (!value.isSet() || NOTHING.matcher(String.valueOf(value.plain())).matches()) {
            return;
        }
        switch (rule.treatment()) {
            case HONOURED -> {}
            case IGNORED -> findings.ignore(value, rule.reason());
            case REFUSED -> findings.refuse(value, "not supported: " + rule.reason());
        }
    }
}
