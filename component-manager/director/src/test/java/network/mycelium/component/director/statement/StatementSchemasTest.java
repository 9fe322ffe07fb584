package network.mycelium.component.director.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.Preference;
import network.mycelium.component.Directive.Resources;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Director.Running;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.Roles.Decision;
import network.mycelium.component.Roles.Role;
import network.mycelium.component.Roles.Rule;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.member.Offer;
import network.mycelium.identity.Statement;
import network.mycelium.node.command.Access;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// What stands in statements about components, and in reports, beside its schema and its page.
class StatementSchemasTest {
    private static final Schema DIRECTIVES = Schema.of("mycelium/component/v1/directives.proto");
    private static final Schema REPORT = Schema.of("mycelium/component/v1/report.proto");
    private static final Function<Random, Object> VERSION = r -> r.nextInt(9) + ".0." + r.nextInt(99);
    private static final Function<Random, Object> NAME = r -> "name" + r.nextInt(99);

    private final Random random = new Random(Seeds.first());

    private static Statement statement(byte[] body) {
        return new Statement("kind", "name", 7, Instant.EPOCH, Instant.MAX, body, List.of());
    }

    /// One that is no other way to say the same: taken back, or on demand.
    private static Directive plain(byte[] body) {
        return DirectiveCodec.directive(statement(body))
                .filter(directive -> directive.count() != Directive.ON_DEMAND)
                .orElseThrow(() -> new IllegalArgumentException("said in another way"));
    }

    @Test
    void directives_follow_their_schema() throws Exception {
        assertThat(DIRECTIVES.objections()).isEmpty();
        var rollouts = new RandomMessages(random)
                .where("Rollout.from", VERSION)
                .where("Rollout.canaries", RandomMessages.numbers(0, 99))
                .where("Rollout.wave_percent", RandomMessages.numbers(1, 100))
                .where("Rollout.window_seconds", RandomMessages.numbers(0, 86_400))
                .where("Rollout.failures", RandomMessages.numbers(0, 99))
                .where("Rollout.order", r -> null)
                .where("Rollout.before", r -> null);
        var messages = new RandomMessages(random)
                .where("Directive.versions", VERSION)
                .where("Directive.count_plus_one", RandomMessages.numbers(0, 1_000_001))
                .where("Directive.priority", RandomMessages.numbers(0, Integer.MAX_VALUE))
                .where("Directive.roles", NAME)
                // Maps, which have one order whatever they were read in; the page has some.
                .where("Directive.labels", r -> null)
                .where("Directive.settings", r -> null)
                .where("Directive.rollout", r -> rollouts.next(DIRECTIVES.message("Rollout")))
                .where("Directive.on_demand", r -> false)
                .where("Directive.memory_mib", RandomMessages.numbers(0, 1L << 40))
                .where("Directive.processors", RandomMessages.numbers(0, 1 << 20))
                .where("Directive.withdrawn", r -> false)
                .where("Directive.once", r -> 0)
                .where("Directive.order", r -> r.nextInt(3))
                // They count only together; DirectiveCodecTest has them.
                .where("Directive.checks", r -> null)
                .where("Directive.check_grace_seconds", r -> null)
                // Of instances alone.
                .where("Directive.needs", r -> null)
                .where("Directive.spread", r -> null)
                .where("Directive.prefer", r -> null)
                .where("Directive.state", r -> null);
        Comparisons.check(
                DIRECTIVES.message("Directive"), messages, random, StatementSchemasTest::plain, DirectiveCodec::body);
    }

    @Test
    void a_layout_is_read_back_and_has_a_value_of_once_that_older_versions_refuse() {
        var fenced = new Directive(
                        "name",
                        "",
                        Selector.EVERY,
                        3,
                        0,
                        Optional.empty(),
                        Instant.MAX,
                        7,
                        Instant.EPOCH,
                        List.of(),
                        Map.of(),
                        Once.FENCED)
                .of("db", Needs.NONE, new Spread("zone", 2, 9, ReplicaLayout.ORDINALS), List.of())
                .with(Directive.State.of(Directive.State.Kind.NONE));
        byte[] body = DirectiveCodec.body(fenced);

        assertThat(DirectiveCodec.directive(
                        new Statement("kind", "name/db", 7, Instant.EPOCH, Instant.MAX, body, List.of())))
                .contains(fenced);
        assertThat(body).containsSequence(12 << 3, 17);
        assertThatThrownBy(() -> DirectiveCodec.body(Ordinals.of(fenced, 0))).hasMessageContaining("signed whole");
    }

    @Test
    void roles_and_tasks_follow_their_schema() throws Exception {
        var messages = new RandomMessages(random)
                .where("Role.components", NAME)
                .where("Task.components", r -> NAME.apply(r) + "@" + VERSION.apply(r))
                .where("RoleRule.uptime_seconds", RandomMessages.numbers(0, 86_400))
                .where("RoleRule.memory_mib", RandomMessages.numbers(0, 1L << 40))
                .where("RoleRule.processors", RandomMessages.numbers(0, 1 << 20))
                .where("RoleRule.access", RandomMessages.numbers(0, 4));
        Comparisons.check(
                DIRECTIVES.message("Role"), messages, random, body -> RoleCodec.role(statement(body)), RoleCodec::body);
        Comparisons.check(
                DIRECTIVES.message("Task"),
                messages,
                random,
                body -> RoleCodec.components(statement(body)),
                components -> RoleCodec.body("name", components));
    }

    @Test
    void policies_follow_their_schema() throws Exception {
        var messages = new RandomMessages(random)
                .where("Policy.made", RandomMessages.numbers(1, 1L << 40))
                .where("Policy.settings", r -> null)
                .where("Policy.rollback", r -> null)
                .where("Policy.reason", NAME)
                .where("PolicyRollback.made", RandomMessages.numbers(1, 1L << 40))
                .where("PolicyRollback.reason", NAME);
        Comparisons.check(
                DIRECTIVES.message("Policy"), messages, random, body -> Policy.of(statement(body)), Policy::body);
        Comparisons.check(
                DIRECTIVES.message("PolicyRollback"),
                messages,
                random,
                body -> Policy.Rollback.of(statement(body)),
                Policy.Rollback::body);
    }

    @Test
    void what_came_by_a_file_follows_its_schema() throws Exception {
        var messages = new RandomMessages(random)
                .where("AppliedPart.kind", NAME)
                .where("AppliedPart.name", NAME)
                .where("AppliedPart.number", RandomMessages.numbers(0, 1L << 32))
                .where("AppliedPart.said", RandomMessages.numbers(0, 1L << 40));
        Comparisons.check(
                DIRECTIVES.message("Applied"),
                messages,
                random,
                body -> AppliedPart.of(statement(body)),
                AppliedPart::body);
    }

    @Test
    void text_that_is_no_utf_8_is_refused_in_statements_and_left_out_of_reports() {
        byte[] versions = {0x0a, 1, (byte) 0xff};
        assertThatThrownBy(() -> DirectiveCodec.directive(statement(versions))).hasMessageContaining("UTF-8");
        assertThatThrownBy(() -> RoleCodec.role(statement(versions))).hasMessageContaining("UTF-8");
        byte[] report = {0x1a, 1, (byte) 0xff, 0x1a, 1, 'a'};
        NodeState read = NodeState.parse(report);
        assertThat(read.roles()).containsExactly("a");
        assertThat(read.problem()).contains("UTF-8");
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        assertThat(REPORT.objections()).isEmpty();
        String peer = Members.peer(1).toString();
        var selector = new Selector(List.of("sclerotium"), Map.of("site", "cellar"), new Resources(4096, 2));
        var rollout = new Rollout("1.0.0", 1, 25, 60, 0, false, List.of(peer));
        var ipfs = new Directive(
                "ipfs",
                "1.1.0",
                selector,
                3,
                1,
                Optional.of(rollout),
                Instant.MAX,
                0,
                Instant.EPOCH,
                List.of(),
                Map.of("network.example.ipfs/quota", "10GB"),
                Once.NO);
        var scheduler = new Directive(
                "scheduler",
                "",
                Selector.EVERY,
                1,
                0,
                Optional.empty(),
                Instant.MAX,
                0,
                Instant.EPOCH,
                List.of(),
                Map.of(),
                Once.FENCED);
        var keeper = new Role(
                "keeper", List.of("ipfs@[1,2)"), Optional.of(new Rule(Duration.ofHours(1), 4096, 2, Access.STANDARD)));
        var state = new NodeState(
                List.of(new Running("ipfs", "1.1.0", "ACTIVE", ""), new Running("ipfs", "7", "REJECTED", "no disk")),
                Optional.of(Instant.parse("2030-01-01T00:00:00Z")),
                Set.of("keeper"),
                Map.of("seed", "ipfs cannot be fetched"),
                new Resources(8192, 4));
        Map<String, byte[]> all = new TreeMap<>();
        all.put("rolled-out", DirectiveCodec.body(ipfs));
        all.put("once", DirectiveCodec.body(scheduler));
        all.put(
                "applied",
                AppliedPart.body(List.of(new AppliedPart(
                        "directives",
                        "ipfs",
                        7,
                        Instant.parse("2030-01-01T00:00:00Z").toEpochMilli()))));
        var shop = new Directive(
                        "containers",
                        "",
                        Selector.EVERY,
                        3,
                        0,
                        Optional.of(Rollout.ofSettings(Map.of("network.example~shop/document", "{}"), 1, 25, 60, 0)),
                        Instant.MAX,
                        0,
                        Instant.EPOCH,
                        List.of(),
                        Map.of("network.example~shop/document", "{\"image\":\"shop\"}"),
                        Once.NO)
                .of(
                        "shop",
                        new Needs(512, 0.5, Map.of("gpu", 1)),
                        new Spread("zone", 1),
                        List.of(new Preference("zone=a", 80)));
        all.put("instance", DirectiveCodec.body(shop));
        all.put(
                "instances",
                new NodeState(
                                List.of(new Running("containers/shop", "0.0.0.0123456789ab", "STARTING", "")),
                                Optional.empty(),
                                Set.of(),
                                Map.of(),
                                new Resources(8192, 4))
                        .with(new Offer(6553, 4000, Map.of("gpu", 1), false))
                        .toBytes());
        all.put("withdrawn", DirectiveCodec.withdrawal());
        all.put("keeper", RoleCodec.body(keeper));
        all.put("decisions", RoleCodec.body(Map.of("keeper", Decision.PROMOTE)));
        all.put("task", RoleCodec.body("nightly", List.of("ipfs")));
        var policy = new Policy(
                "trust",
                1_893_456_000_000L,
                Map.of("network.mycelium.trust/publishers", "*=0.2"),
                Map.of("network.mycelium.trust/publishers", "*=0"),
                "strangers publish");
        all.put("policy", policy.body());
        all.put("policy-rollback", new Policy.Rollback(policy.made(), "ours are refused").body());
        all.put("report", state.with(Map.of("ipfs", "12 GB kept")).toBytes());
        VectorPage.check("directives.md", all);
    }
}
