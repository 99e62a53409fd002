package dev.suil.internal.types.file;

import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Mode;
import dev.suil.resource.Removal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Takes back a part of a mode that the data no longer states: write access for all, or the executable bit that a copied
 * file had from its source.
 *
 * @param before the mode that suil found; empty for a path that it created
 */
public record ModeRemoval(String path, boolean executable, String before) implements Removable {

    public static final String KIND = "mode";

    private static final String EXECUTABLE = "executable";
    private static final int STICKY = 01000;

    /** @param mode as the item states it; null for none */
    static Footprint ofWriteAccess(String path, @Nullable String mode) {
        return mode == null || (new Mode(mode).of(0, false) & 02) == 0
                ? Footprint.NONE
                : Footprint.of(Claim.thing("write access for all to", path, Removal.of(KIND, path)));
    }

    /** It follows the source without pruning. */
    static Claim ofExecutable(String path) {
        return Claim.thing("executable bit of", path, new Removal(KIND, List.of(path, EXECUTABLE), false, true));
    }

    public static ModeRemoval of(List<String> arguments) {
        return new ModeRemoval(Check.pathBelowRoot(arguments.get(0)), arguments.contains(EXECUTABLE), "");
    }

    private FileState state(Facts facts) {
        return facts.get(FilesSource.attributes(path));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.attributes(path));
    }

    @Override
    public Optional<String> note(Facts facts) {
        FileState is = state(facts);
        return Optional.of("set")
                .filter(any -> (is.isFile() || is.isDirectory()) && (is.mode() & (executable ? 0111 : 02)) != 0);
    }

    @Override
    public String absence(Facts facts) {
        return state(facts).exists() ? state(facts).modeText() : "";
    }

    @Override
    public Removable asLeftover(String absence, String left) {
        return new ModeRemoval(path, executable, absence);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        FileState is = state(facts);
        int found = before.matches("[0-7]{4}") ? Integer.parseInt(before, 8) : 0;
        Attributes then =
                new Attributes(null, null, FileState.modeText(is.mode() & ~((executable ? 0111 : 022) & ~found)));
        BuiltInResource resource = is.isDirectory()
                ? DirectoryResource.of(path, then)
                : new FileResource(path, null, then, false, null, false);
        return Verdict.remove(resource.work(facts, false));
    }

    /** In a folder like {@code /tmp}, nobody can replace the files of others. */
    @Override
    public boolean endsAccess(Facts facts) {
        return !executable && (state(facts).mode() & STICKY) == 0;
    }

    @Override
    public Optional<Claim> fieldOf() {
        return Optional.of(Claim.path(path));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.path(path));
    }
}
