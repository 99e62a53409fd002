package dev.suil.internal.types.packages;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Confidential;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.write.AllOrNothing;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A package repository: the file that describes it, and the key that verifies its packages.
 *
 * @param name identifies the repository
 * @param key the file with the key; null if the key needs no file of its own
 * @param sources the file that describes the repository
 */
public record RepositoryResource(String name, @Nullable Resource key, FileResource sources) implements BuiltInResource {

    @Override
    public ResourceId id() {
        return new ResourceId("repository", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Parts.reads(key == null ? List.of(sources) : List.of(folder(key), key, sources));
    }

    @Override
    public Footprint footprint() {
        Footprint ofKey = key == null ? Footprint.NONE : folder(key).footprint().and(key.footprint());
        return ofKey.and(sources.footprint()).shared();
    }

    @Override
    public Resource confidential() {
        return new RepositoryResource(
                name,
                key == null ? null : Confidential.of(key),
                // Its usual mode would show a password in the address to every user.
                new FileResource(
                        sources.path(), sources.content(), Attributes.ANY, sources.absent(), sources.validate(), true));
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(sources.needs());
        if (key instanceof RepositoryKey fetched) {
            needs.addAll(fetched.needs());
        }
        Bytes text = sources.content();
        if (text != null && sources.path().startsWith(AptSources.FOLDER)) {
            needs.add(AptSources.agreeWith(sources.path(), text));
        }
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Parts parts = new Parts(facts, force);
        if (key != null && !sources.absent()) {
            parts.add("key", folder(key).work(facts, false)).add("key", key);
        }
        parts.add("sources", sources);
        if (key != null && sources.absent()) {
            parts.add("key", key);
        }
        Work plan = AllOrNothing.of(
                sources.absent()
                        ? Messages.text("RepositoryResource.remove", name)
                        : Messages.text("RepositoryResource.setUp", name),
                parts.plan(),
                key == null ? List.of() : List.of(sources.path(), path(key)),
                "");
        if (sources.absent() || plan.operations().isEmpty()) {
            return plan;
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(plan.predicted());
        predicted.putAll(AptUnlisted.unsettled(facts));
        predicted.putAll(AptVersions.unsettled(facts));
        predicted.putAll(AptPackages.unsettled(facts));
        predicted.putAll(PackageUpgrades.unsettled(facts));
        return new Work(plan.changes(), plan.operations(), predicted);
    }

    private static DirectoryResource folder(Resource key) {
        return DirectoryResource.of(Check.parent(path(key)), Attributes.ANY);
    }

    private static String path(Resource key) {
        return key.fills().iterator().next();
    }
}
