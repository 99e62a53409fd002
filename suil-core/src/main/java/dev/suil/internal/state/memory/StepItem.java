package dev.suil.internal.state.memory;

import dev.suil.Node;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.lookup.Environments;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.data.ValueDigest;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.RunAs;
import dev.suil.resource.Command;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@code once} item or an irreversible command, as one node declares it. It has digests in place of secrets.
 *
 * @param alone whether its place in the module declares nothing else
 * @param key its name in the host's file of steps
 * @param version changes when the item has to be done again
 * @param earlier the item as format 2 declared it, if that may differ; otherwise null
 */
public record StepItem(
        String node,
        String role,
        Environments environments,
        String module,
        DeclaredResource declared,
        boolean alone,
        String key,
        String version,
        @Nullable StepItem earlier) {

    /** The steps of the modules that the run applies. */
    public static List<StepItem> of(Node node, List<Desired> desired) {
        List<StepItem> steps = new ArrayList<>();
        for (Desired module : desired) {
            for (Desired.Item item : module.touched() ? module.resources() : List.<Desired.Item>of()) {
                if (isStep(item.declared())) {
                    StepItem earlier = Optional.ofNullable(module.formatTwo())
                            .flatMap(before -> before.twin(module, item))
                            .map(twin -> of(node, module, twin.declared(), null))
                            .orElse(null);
                    steps.add(of(node, module, item.declared(), earlier));
                }
            }
        }
        return steps;
    }

    private static StepItem of(Node node, Desired module, DeclaredResource declared, @Nullable StepItem earlier) {
        Resource resource = declared.resource() instanceof RunElsewhere other ? other.resource() : declared.resource();
        boolean alone = declared.place() != null
                && module.resources().stream()
                                .filter(item ->
                                        declared.place().equals(item.declared().place()))
                                .count()
                        == 1;
        String key = ValueDigest.of(
                List.of(node.role(), module.module(), resource.id().toString()));
        return new StepItem(
                node.name(),
                node.role(),
                ResolvedNode.of(node).environments(),
                module.module(),
                declared.with(resource),
                alone,
                key,
                ValueDigest.of(
                        command(resource).<Object>map(StepItem::conditions).orElseGet(declared::fields)),
                earlier);
    }

    /**
     * The conditions of a command say if it is done. Its variables, such as a new password, do not. Hosts store the digest
     * of these lists, so any change to their content or their nesting runs migrations again.
     */
    private static Object conditions(CommandResource command) {
        CommandResource.When when = command.when();
        List<@Nullable Object> all = new ArrayList<>(Arrays.asList(
                when.creates(), words(when.unless()), words(when.onlyIf()), when.triggers(), when.pattern()));
        if (when.removes() != null) {
            all.add(when.removes());
        }
        return List.of(all);
    }

    /** The scripts that suil gives to modules do not count, so that they can be corrected. */
    private static @Nullable Object words(@Nullable Command command) {
        return command == null
                ? null
                : List.of(List.of(
                        command.words().stream()
                                .map(ModuleContent::withoutIncludes)
                                .toList(),
                        command.shell()));
    }

    boolean isCommand() {
        return command(declared.resource()).isPresent();
    }

    public static boolean isStep(DeclaredResource declared) {
        return declared.once() || isIrreversible(declared.resource());
    }

    private static boolean isIrreversible(Resource resource) {
        return command(resource).map(CommandResource::irreversible).isPresent();
    }

    private static Optional<CommandResource> command(Resource resource) {
        Resource plain = resource instanceof RunAs as ? as.resource() : resource;
        return plain instanceof CommandResource command ? Optional.of(command) : Optional.empty();
    }

    public ResourceId id() {
        return declared.resource().id();
    }

    /** Whether {@code other} has the same role and environment, so that only one of the two runs the item. */
    public boolean isPeer(Node other) {
        return role.equals(other.role())
                && environments.equals(ResolvedNode.of(other).environments());
    }

    public boolean once() {
        return declared.once();
    }

    public boolean irreversible() {
        return isIrreversible(declared.resource());
    }

    /** The services that an irreversible command names. */
    public List<String> affects() {
        return command(declared.resource())
                .map(CommandResource::irreversible)
                .map(CommandResource.Irreversible::services)
                .orElse(List.of());
    }

    /**
     * Whether {@code other} is this item on another node. Values of a node may make the two differ, even in name. Only
     * other triggers make it another job, such as the migration of another version.
     */
    public boolean isSame(StepItem other) {
        boolean samePlace = alone && other.alone && Objects.equals(declared.place(), other.declared.place());
        return once()
                && other.once()
                && role.equals(other.role)
                && environments.equals(other.environments)
                && module.equals(other.module)
                && (samePlace || isAlike(id().toString(), other.id().toString(), other))
                && isAlike(triggers(), other.triggers(), other);
    }

    private boolean isAlike(String own, String theirs, StepItem other) {
        return own.equals(theirs) || own.replace(node, other.node).equals(theirs);
    }

    private String triggers() {
        return command(declared.resource())
                .map(command -> command.when().triggers())
                .map(triggers -> new String(triggers.toArray(), StandardCharsets.UTF_8))
                .orElse("");
    }
}
