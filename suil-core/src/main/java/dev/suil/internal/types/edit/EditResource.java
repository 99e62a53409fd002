package dev.suil.internal.types.edit;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.LineAccess;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A resource that manages part of a text file. */
public interface EditResource
        extends AdaptsToOthers, ExplainsSteps, Forecastable, PredictedAccess.Source, UnreadableFields.Source, Partial {

    EditedFile file();

    DeclaredEdit edit();

    /** Returns a resource that applies the same edit to {@code file}. */
    Resource in(EditedFile file);

    /** The lines that the edit writes; null if it has none of its own. */
    default @Nullable Bytes text() {
        if (SectionEdit.inner(edit()) instanceof LineEdit line && line.text() != null && !line.absent()) {
            return Bytes.of(line.text());
        }
        return edit() instanceof BlockEdit block ? block.content() : null;
    }

    /** The lines that say where its text is: the markers of a block, or the header of a section. */
    default List<String> markers() {
        if (edit() instanceof BlockEdit block) {
            return List.of(
                    block.marker().replace("{mark}", "BEGIN"), block.marker().replace("{mark}", "END"));
        }
        return edit() instanceof SectionEdit confined
                ? List.of(confined.section().header())
                : List.of();
    }

    @Override
    default ResourceId id() {
        return new ResourceId(edit().type(), file().path() + ": " + edit().name());
    }

    @Override
    default Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.content(file().path(), null));
    }

    @Override
    default Footprint footprint() {
        String path = file().path();
        Removal whole = file().create() && !edit().removes()
                ? FileRemoval.stated(path, FileRemoval.Part.ATTRIBUTES, null)
                : Removal.NONE;
        Removal part = edit().removes() ? Removal.CLEARED : EditRemoval.stated(path, edit());
        return Footprint.of(Claim.partOf(path).removed(whole), Claim.thing(id().type(), id().name(), part));
    }

    @Override
    default Resource confidential() {
        return in(file().confidential());
    }

    @Override
    default Resource among(Set<Fact<?, ?>> asked) {
        return in(file().among(asked));
    }

    @Override
    default Resource creatingWith(Attributes later) {
        return in(file().creatingWith(later));
    }

    @Override
    default Optional<UnreadableFields> unreadableFields() {
        return edit().removes() ? Optional.empty() : edit().unreadableFields();
    }

    @Override
    default List<Need> needs() {
        return file().needs(edit().removes());
    }

    @Override
    default Work work(Facts facts, boolean force) {
        return file().plan(edit(), facts, force);
    }

    /** Whether it has nothing to do in a file with this content. */
    default boolean holdsIn(TextFile content) {
        try {
            return edit().apply(content).bytes().equals(content.bytes());
        } catch (PlanException e) {
            return false;
        }
    }

    /** Whether {@code resource} is an edit that has work again after this one, in a file with only their lines. */
    default boolean disturbs(Resource resource) {
        if (!(resource instanceof EditResource other) || !other.file().path().equals(file().path())) {
            return false;
        }
        try {
            Bytes both = edit().apply(other.edit().apply(Bytes.of("")));
            return !other.edit().apply(both).equals(both);
        } catch (PlanException e) {
            return true; // it has damaged the markers of a block
        }
    }

    @Override
    default StepRole role() {
        return StepRole.EDIT;
    }

    /** The path of a file, and what an edit or a {@code file} writes to it. Empty for other resources. */
    static Optional<Map.Entry<String, Bytes>> writtenBy(Resource resource) {
        Resource own = BuiltInResource.innermost(resource);
        if (own instanceof EditResource edit) {
            return Optional.ofNullable(edit.text())
                    .map(text -> Map.entry(edit.file().path(), text));
        }
        return own instanceof FileResource file
                ? Optional.ofNullable(file.content()).map(text -> Map.entry(file.path(), text))
                : Optional.empty();
    }

    /** Its text begins in a file that cannot be read yet. */
    @Override
    default List<AccessChange> access(Facts facts, Work work) {
        Bytes text = text();
        return text != null && work.changes().stream().anyMatch(StepChange::isUnread)
                ? LineAccess.between(file().path(), "", new String(text.toArray(), StandardCharsets.UTF_8))
                : PredictedAccess.of(facts, work);
    }

    @Override
    default Set<Object> decisions() {
        return edit().decisions().stream()
                .map(one -> List.of(file().path(), one))
                .collect(Collectors.toSet());
    }

    @Override
    default List<AccessChange> accessIfFound() {
        return LineAccess.ofUnread(file().path()).stream()
                .map(one -> AccessChange.of(AccessChange.Effect.CHANGES, one.way(), one.who(), one.what()))
                .toList();
    }

    @Override
    default Map<Fact<?, ?>, Object> presupposed() {
        return FilesSource.predict(
                file().path(),
                Attributes.ANY
                        .predict(FileState.Type.FILE, FileState.ABSENT, "0600")
                        .withContent(Bytes.of("")));
    }
}
