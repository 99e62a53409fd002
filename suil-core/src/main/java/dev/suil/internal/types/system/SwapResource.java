package dev.suil.internal.types.system;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.paths.Mounts;
import dev.suil.internal.types.paths.Mounts.State;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A swap area: its entry in {@code /etc/fstab}, and whether it is in use. Null values are left unchanged.
 *
 * @param path the file or device
 * @param entry the whole entry; empty to remove it
 * @param mounted true to use the swap area, false to stop using it
 */
public record SwapResource(
        String path, @Nullable String entry, @Nullable Boolean mounted) implements BuiltInResource {

    @Override
    public ResourceId id() {
        return new ResourceId("mount", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(Set.of(fact()));
        if (entry != null) {
            reads.addAll(MountResource.fstab(entry, match(List.of())).reads());
            reads.add(SwapNames.of(path));
        }
        return reads;
    }

    @Override
    public Footprint footprint() {
        return MountResource.footprint(id(), entry, mounted, true);
    }

    Fact<Mounts.Key, State> fact() {
        return Mounts.of(path, Mounts.field(path) + " none swap");
    }

    @Override
    public List<Need> needs() {
        return Boolean.TRUE.equals(mounted) ? List.of(Needs.exists(path)) : List.of();
    }

    /** The entry is changed last, so it stays as it is if the swap area cannot be used, or is still needed. */
    @Override
    public Work work(Facts facts, boolean force) {
        Parts parts = new Parts(facts, force);
        if (mounted != null) {
            boolean is = facts.get(fact()) != State.NOTHING;
            parts.step(
                    is != mounted,
                    StepChange.of(Aspect.ACTIVITY, "mounted", Boolean.toString(is), mounted.toString()),
                    Operation.of(
                            mounted
                                    ? Messages.text("SwapResource.use", path)
                                    : Messages.text("SwapResource.stop", path),
                            script(mounted)),
                    Map.of(fact(), mounted ? State.AS_DECLARED : State.NOTHING));
        }
        if (entry != null) {
            List<String> names = facts.has(SwapNames.of(path))
                    ? facts.get(SwapNames.of(path)).names()
                    : List.of();
            // A UUID stays, because the name of a device can change at the next boot.
            String named = entry.isEmpty() || names.isEmpty()
                    ? entry
                    : names.get(names.size() - 1) + entry.substring(entry.indexOf(' '));
            if (force || !MountResource.isListed(named, match(names), facts)) {
                parts.add("fstab", MountResource.fstab(named, match(names)));
            }
        }
        return parts.plan();
    }

    private String script(boolean use) {
        String[] fields = entry == null ? new String[0] : entry.split(" ", -1);
        boolean plain = fields.length < 4 || fields[3].equals("defaults");
        return "path=" + Sh.quote(path) + "\n" + FolderScripts.STAGE
                + Bundled.script(SwapResource.class, "swap-used.sh")
                + (use
                        ? "suil_alone \"$path\" 'put it elsewhere'\nsuil_used || swapon "
                                + (plain ? "" : "-o " + Sh.quote(fields[3]) + " ") + "\"$path\"\n"
                        : "! suil_used || swapoff \"$path\"\n");
    }

    private String match(List<String> otherNames) {
        String names = otherNames.isEmpty()
                ? MountResource.literal(path)
                : Stream.concat(Stream.of(path), otherNames.stream().map(Mounts::text))
                        .map(MountResource::literal)
                        .collect(Collectors.joining("|", "(", ")"));
        return "^[[:space:]]*" + names + "[[:space:]]+[^[:space:]]+[[:space:]]+swap[[:space:]]";
    }
}
