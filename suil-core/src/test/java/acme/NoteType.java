package acme;

import dev.suil.resource.Bytes;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.HostFiles;
import dev.suil.resource.Need;
import dev.suil.resource.Permissions;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Set;

/** A type that uses only the public API. The tests on real hosts compile it into a jar of its own. */
@Description("A file with one line.")
public record NoteType(
        String path, @Description("The line.") String text) implements ResourceType, Resource {

    private Resource file() {
        return HostFiles.file(path, Bytes.of(text + "\n"), Permissions.of("root", "root", "0644"));
    }

    @Override
    public ResourceId id() {
        return new ResourceId("note", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(HostFiles.content(path));
    }

    @Override
    public List<Need> needs() {
        return file().needs();
    }

    @Override
    public Footprint footprint() {
        return file().footprint();
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        return file().plan(facts, force);
    }
}
