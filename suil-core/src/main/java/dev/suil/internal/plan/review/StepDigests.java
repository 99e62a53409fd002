package dev.suil.internal.plan.review;

import dev.suil.Node;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.LateItem;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.data.ValueDigest;
import dev.suil.internal.template.PlainValues;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The digests by which a saved plan binds what its steps do not show, such as a command or a secret. They cover the public
 * fields and options of each step, and none of suil's scripts or messages. A secret counts by the digest of its ciphertext.
 *
 * <p>The commands of a ready module are suil's scripts, so the user's data for that module counts in their place. The
 * scripts of a custom type count by their text.
 */
public final class StepDigests {
    private static final Set<String> COMMANDS = Set.of("command", "validate", "unless", "only_if");
    private static final Pattern SECRET = Pattern.compile("sha256:[0-9a-f]{64}");

    private final Node node;
    private final Declarer declarer;
    private final List<Desired> desired;
    private final Facts facts;
    private final Map<ResourceId, List<Declaration>> declarations = new HashMap<>();
    private final Map<String, Optional<String>> userData = new HashMap<>();
    private @Nullable Map<String, String> scripts;

    private record Declaration(String module, Desired.Item item) {}

    public StepDigests(Node node, Declarer declarer, List<Desired> desired, Facts facts) {
        this.node = node;
        this.declarer = declarer;
        this.desired = desired;
        this.facts = facts;
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                declarations
                        .computeIfAbsent(objectId(item.declared().resource()), id -> new ArrayList<>())
                        .add(new Declaration(module.module(), item));
            }
        }
    }

    /** The digests by resource ({@code file /etc/motd}) and by handler ({@code handler nginx/reload nginx}), sorted. */
    public Map<String, String> of(NodeWork plan) {
        Map<String, String> digests = new TreeMap<>();
        for (ModuleWork module : plan.modules()) {
            for (PlannedResource step : module.resources()) {
                digests.put(
                        step.id().toString(),
                        isLate(module.module(), step.id())
                                ? ofExpression(module.module(), step.place())
                                : of(step.declared().resource()));
            }
            module.handlers().forEach(planned -> {
                HandlerRef name = planned.handler();
                digests.put(
                        "handler " + name,
                        isLate(name.module(), LateItem.id(name.name()))
                                ? ofExpression(name.module(), name.name())
                                : of(name));
            });
        }
        return digests;
    }

    /** The digests that the steps of {@code plan} had if they waited for a fact, with the keys of {@link #of}. */
    public Map<String, String> ofExpressions(NodeWork plan) {
        Map<String, String> digests = new HashMap<>();
        for (ModuleWork module : plan.modules()) {
            module.resources()
                    .forEach(step -> digests.put(step.id().toString(), ofExpression(module.module(), step.place())));
            module.handlers()
                    .forEach(one -> digests.put(
                            "handler " + one.handler(),
                            ofExpression(one.handler().module(), one.handler().name())));
        }
        return digests;
    }

    /** False if a step with this digest leads to another state than {@code resource}. */
    public boolean mayBeOf(Resource resource, @Nullable String digest) {
        Resource inner = BuiltInResource.innermost(resource);
        return !(inner instanceof BuiltInResource)
                || inner instanceof PreparedResource
                || of(resource).equals(digest);
    }

    private boolean isLate(String module, ResourceId id) {
        return desired.stream()
                .anyMatch(one -> one.module().equals(module) && one.late(id).isPresent());
    }

    private String ofExpression(String module, @Nullable Origin place) {
        return ofExpression(module, place == null ? "" : place.line() + ":" + place.column());
    }

    /** The value of a late fact is not known yet, so the code and the data count that say what becomes of it. */
    private String ofExpression(String module, String item) {
        return new StepDigest(
                        Arrays.asList(
                                item,
                                declarer.code(node, module).map(LoadedModule::digest),
                                node.config(module).map(data -> PlainValues.of(data, Secret::digest)),
                                node.role(),
                                node.labels()),
                        StepDigest.EXPRESSION,
                        Set.of())
                .text();
    }

    /** Declarations of one object can take fields from each other, so all count. */
    private String of(Resource resource) {
        Parts parts = new Parts();
        Resource inner = BuiltInResource.innermost(resource);
        if (inner instanceof Removing removal) {
            parts.others.add(List.of(removal.entry().removal(), removal.entry().found()));
            return parts.digest();
        }
        for (Declaration one : declarations.getOrDefault(objectId(resource), List.of())) {
            parts.add(one.module(), one.item().declared().fields(), one.item().hasSecret());
            DeclaredResource item = one.item().declared();
            parts.others.add(
                    List.of(item.optional(), item.once(), item.retries().toString()));
        }
        if (inner instanceof PreparedResource prepared) {
            parts.others.add(prepared.built());
        } else if (!(inner instanceof BuiltInResource)) {
            if (scripts == null) {
                scripts = ScriptDigests.of(desired, facts);
            }
            parts.others.add(scripts.getOrDefault(resource.id().toString(), ""));
        }
        return parts.digest();
    }

    /** The name of a built-in handler says all that it does. */
    private String of(HandlerRef name) {
        Parts parts = new Parts();
        parts.others.add(name.toString());
        Optional<PreparedResource> owner = Desired.owner(desired, name);
        owner.ifPresent(resource -> parts.others.add(resource.built()));
        Desired.handler(desired, name).filter(handler -> owner.isEmpty()).ifPresent(handler -> {
            Operation run = handler.shown();
            parts.others.add(Arrays.asList(run.user(), handler.rollsBack()));
            parts.add(
                    name.module(),
                    Objects.requireNonNullElseGet(
                            handler.fields(),
                            () -> Map.of("command", run.script(), "stdin", Optional.ofNullable(run.input()))),
                    handler.hasSecret());
        });
        return parts.digest();
    }

    private static ResourceId objectId(Resource resource) {
        return BuiltInResource.innermost(resource).id();
    }

    private final class Parts {
        private final Set<Object> others = new HashSet<>();
        private final Set<Object> commands = new HashSet<>();
        private final Set<String> secrets = new HashSet<>();

        void add(String module, Map<String, Object> fields, boolean hasSecret) {
            fields.forEach((name, value) -> {
                if (COMMANDS.contains(name)) {
                    commands.add(userData(module).<Object>map(data -> data).orElse(List.of(name, value)));
                } else if (!(name.equals("template") || name.equals("source")) || !fields.containsKey("content")) {
                    others.add(List.of(name, value));
                }
                if (hasSecret && !name.equals("checksum")) {
                    SECRET.matcher(text(value)).results().forEach(found -> secrets.add(found.group()));
                }
            });
        }

        String digest() {
            return new StepDigest(others, commands, secrets).text();
        }
    }

    private static String text(Object value) {
        return value instanceof Bytes bytes && bytes.isInMemory()
                ? new String(bytes.toArray(), StandardCharsets.UTF_8)
                : value.toString();
    }

    /** Empty unless it is a ready module. */
    private Optional<String> userData(String module) {
        return userData.computeIfAbsent(
                module,
                name -> declarer.code(node, name)
                        .flatMap(code -> node.config(name).flatMap(ModuleValues.of(code)::userData))
                        .map(data -> ValueDigest.of(data.written())));
    }
}
