package dev.suil.internal.types.packages;

import dev.suil.internal.secret.Addresses;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.NewContent;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A repository's public key, which the node downloads once. A comment in the file records the source, so changing the
 * URL or checksum replaces the key. A binary key is converted to armored form, since apt expects the format to match
 * the file name.
 */
public record RepositoryKey(String path, Fetched from) implements BuiltInResource {

    private static final Attributes ATTRIBUTES = new Attributes("root", "root", "0644");

    @Override
    public ResourceId id() {
        return new ResourceId("file", path);
    }

    private String comment() {
        return "Comment: " + named(from.url()) + (from.checksum().isEmpty() ? "" : " " + named(from.checksum()));
    }

    /** Every user of the host can read the key. */
    private static String named(String address) {
        return Addresses.hasCredentials(address) ? Addresses.digest(address) : address;
    }

    private Fact<?, Boolean> isFrom() {
        return CommandChecks.holds(
                Messages.text("RepositoryKey.isFrom", path, named(from.url())),
                "grep -qxF " + Sh.quote(comment()) + " " + Sh.quote(path));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.attributes(path), isFrom());
    }

    @Override
    public Footprint footprint() {
        return from.uses().and(Claim.path(path).removed(FileRemoval.stated(path, FileRemoval.Part.CONTENT, null)));
    }

    @Override
    public List<Need> needs() {
        return List.of(Needs.fetching(from.url()));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        FileState is = facts.get(FilesSource.attributes(path));
        boolean same = facts.get(isFrom()) && is.type() == Type.FILE;
        if (same && !force) {
            return Work.nothing();
        }
        String script = Fetched.READ_INPUT + from.script("raw") + "comment=" + Sh.quote(comment()) + "\n"
                + Bundled.script(RepositoryKey.class, "armoured-key.sh");
        Operation fetch = Effect.PlacedFile.of(
                        path, new NewContent.Produced(script, from.input()), ATTRIBUTES, ATTRIBUTES)
                .operation(Messages.text("Operation.fetch", path));
        Map<Fact<?, ?>, Object> predicted =
                new HashMap<>(FilesSource.predict(path, ATTRIBUTES.predict(Type.FILE, is, "0644")));
        predicted.put(isFrom(), true);
        return new Work(
                same ? List.of() : List.of(StepChange.of("from", is.exists() ? "another" : null, from.url())),
                List.of(fetch),
                predicted);
    }
}
