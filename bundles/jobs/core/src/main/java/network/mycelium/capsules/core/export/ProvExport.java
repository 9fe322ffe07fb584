package network.mycelium.capsules.core.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.capsules.core.export.InTotoExport.object;

import java.net.URLEncoder;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Json;

/// Writes capsules as W3C PROV-JSON. A signer is an agent, and a run is an activity. Jobs, versions and content are
/// entities.
public final class ProvExport {
    private final Map<String, Map<String, Object>> sections = new LinkedHashMap<>();
    private int relations;

    private ProvExport() {
        section("prefix")
                .putAll(object(
                        "mycelium", "urn:mycelium:",
                        "capsule", "urn:mycelium:capsule:",
                        "peer", "urn:mycelium:peer:",
                        "image", "urn:mycelium:image:",
                        "ipfs", "ipfs://"));
    }

    /// @param capsules with all their ancestors
    /// @param names the display name of a signer
    public static String write(List<Capsule> capsules, Function<PeerId, String> names) {
        var document = new ProvExport();
        Map<Cid, Capsule> byId = new HashMap<>();
        capsules.forEach(capsule -> byId.put(capsule.id(), capsule));
        for (Capsule capsule : capsules) {
            document.section("agent").put(agent(capsule), Map.of("prov:label", names.apply(capsule.signer())));
            if (capsule.body() instanceof ResultBody result) {
                document.addRun(capsule, result);
            } else {
                document.addEntity(capsule);
            }
            capsule.parents().forEach(parent -> document.addParent(capsule, byId.get(parent)));
        }
        return Json.write(document.sections);
    }

    private Map<String, Object> section(String name) {
        return sections.computeIfAbsent(name, _ -> new LinkedHashMap<>());
    }

    private void relate(String relation, Object... attributes) {
        section(relation).put("_:r" + ++relations, object(attributes));
    }

    private static String name(Capsule capsule) {
        return "capsule:" + capsule.id();
    }

    private static String agent(Capsule capsule) {
        return "peer:" + capsule.signer();
    }

    private String content(Cid cid) {
        section("entity").putIfAbsent("ipfs:" + cid, Map.of());
        return "ipfs:" + cid;
    }

    private void addEntity(Capsule capsule) {
        Map<String, Object> attributes = object(
                "mycelium:kind", capsule.body().kind(),
                "mycelium:time", object("$", capsule.header().time(), "type", "xsd:dateTime"));
        if (capsule.body() instanceof JobBody job) {
            attributes.put("prov:label", job.name());
            attributes.put("prov:type", object("$", "prov:Plan", "type", "xsd:QName"));
        } else if (capsule.body() instanceof VersionBody version) {
            attributes.put("prov:label", version.name());
            attributes.put("mycelium:contributor", version.contributor());
            attributes.put("mycelium:status", BodyCodec.text(version.status()));
            relate(
                    "specializationOf",
                    "prov:specificEntity",
                    name(capsule),
                    "prov:generalEntity",
                    content(version.content()));
        }
        section("entity").put(name(capsule), attributes);
        relate("wasAttributedTo", "prov:entity", name(capsule), "prov:agent", agent(capsule));
    }

    private void addRun(Capsule capsule, ResultBody result) {
        String run = name(capsule);
        section("activity")
                .put(
                        run,
                        object(
                                "prov:endTime",
                                capsule.header().time(),
                                "mycelium:exitCode",
                                result.outcome().exitCode()));
        relate(
                "wasAssociatedWith",
                "prov:activity",
                run,
                "prov:agent",
                agent(capsule),
                "prov:plan",
                "capsule:" + result.job());
        BiConsumer<String, String> used =
                (role, entity) -> relate("used", "prov:activity", run, "prov:entity", entity, "prov:role", role);
        used.accept("program", program(result.action().program()));
        result.action().inputs().forEach((input, cid) -> used.accept("in/" + input, content(cid)));
        BiConsumer<String, Cid> generated = (role, cid) ->
                relate("wasGeneratedBy", "prov:entity", content(cid), "prov:activity", run, "prov:role", role);
        result.outcome().output().ifPresent(cid -> generated.accept("out", cid));
        result.outcome().stdout().ifPresent(cid -> generated.accept("stdout", cid));
        result.outcome().stderr().ifPresent(cid -> generated.accept("stderr", cid));
    }

    private String program(Action.Program program) {
        return switch (program) {
            case Action.Executable(Cid cid) -> content(cid);
            case Action.Image(String reference) -> {
                String image = "image:" + URLEncoder.encode(reference, UTF_8);
                section("entity").put(image, Map.of("prov:label", reference));
                yield image;
            }
        };
    }

    private void addParent(Capsule child, Capsule parent) {
        boolean fromRun = parent.body() instanceof ResultBody;
        if (!(child.body() instanceof ResultBody)) {
            if (fromRun) {
                relate("wasInfluencedBy", "prov:influencee", name(child), "prov:influencer", name(parent));
            } else {
                relate("wasDerivedFrom", "prov:generatedEntity", name(child), "prov:usedEntity", name(parent));
            }
        } else if (fromRun) {
            relate("wasInformedBy", "prov:informed", name(child), "prov:informant", name(parent));
        } else {
            relate("used", "prov:activity", name(child), "prov:entity", name(parent));
        }
    }
}
