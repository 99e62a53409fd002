package dev.suil.internal.types.edit;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.Confidential;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.OpenSecret;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.fields.Validators;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.lines.FileEdit;
import dev.suil.internal.types.lines.TextChange;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Locks;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.NewContent;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A text file in which suil manages a part. Links are not followed, and only regular files are changed.
 *
 * @param path an absolute path
 * @param create true to create a missing file
 * @param validate as in {@link FileResource}
 * @param secret true if the managed part contains a secret
 * @param owners the owner and group of a new file
 */
public record EditedFile(
        String path, boolean create, @Nullable Command validate, boolean secret, Attributes owners) {

    /** A file that belongs to root if it is new. */
    public EditedFile(String path, boolean create, @Nullable Command validate, boolean secret) {
        this(path, create, validate, secret, Attributes.ANY);
    }

    EditedFile confidential() {
        return new EditedFile(path, create, validate, true, owners);
    }

    /** See {@link AdaptsToOthers#among}. */
    EditedFile among(Set<Fact<?, ?>> asked) {
        return new EditedFile(path, create, validate, secret, owners.in(path, asked));
    }

    EditedFile creatingWith(Attributes later) {
        return new EditedFile(path, create, validate, secret, owners.or(later));
    }

    /** @param removes true if something is removed from the file; then the file may be missing */
    List<Need> needs(boolean removes) {
        List<Need> needs = new ArrayList<>(Needs.owners(owners));
        if (!removes) {
            needs.add(Needs.folderOf(path));
        }
        needs.add(Locks.open(path));
        needs.addAll(Needs.programOf(validate));
        return needs;
    }

    public Work plan(FileEdit edit, Facts facts, boolean force) {
        if (!secret && Confidential.isIn(facts)) {
            return confidential().plan(edit, facts, force);
        }
        FileState is = facts.get(FilesSource.content(path, null));
        if (is.type() == Type.UNKNOWN) {
            StepChange change =
                    StepChange.of(edit.type(), Message.of("Change.unknown"), Check.presence(!edit.removes()));
            return new Work(List.of(change), operations(edit, null, null), Map.of());
        }
        TextFile before = content(is, edit);
        Bytes old = before.bytes();
        if (!is.exists() && edit.removes()) {
            return force ? new Work(List.of(), operations(edit, null, old), Map.of()) : Work.nothing();
        } else if (!is.exists() && !create) {
            boolean adds = !edit.apply(old).equals(old);
            throw new PlanException(
                    Messages.text("EditedFile.missing", path, adds ? Messages.text("EditedFile.createNotSet") : ""));
        }
        TextFile edited = edit.apply(before);
        Bytes then = edited.bytes();
        if (is.exists() && then.equals(old)) {
            return force ? new Work(List.of(), operations(edit, old, old), Map.of()) : Work.nothing();
        }
        if (!edit.apply(edited).bytes().equals(then)) {
            throw new PlanException(FileEdit.AGAIN);
        } else if (then.length() > FilesSource.CONTENT_LIMIT) {
            throw new PlanException(
                    Messages.text("EditedFile.wouldBeTooLarge", path, FilesSource.CONTENT_LIMIT / 1024));
        }
        FileState after = (is.exists() ? is : fresh().predict(Type.FILE, is, newMode())).withContent(edited);
        List<StepChange> changes = new ArrayList<>();
        if (!is.exists()) {
            changes.add(StepChange.of(Aspect.MODE, "mode", null, after.modeText()));
        }
        changes.add(is.exists() ? StepChange.content(new TextChange(before, edited)) : StepChange.content(null, then));
        return new Work(
                changes,
                operations(edit, is.exists() ? old : null, then),
                FilesSource.predict(path, after),
                false,
                secret && !edit.removes() ? OpenSecret.in(path, after, facts) : List.of());
    }

    private TextFile content(FileState is, FileEdit edit) {
        TextFile file = is.text();
        if (!is.exists()) {
            return new TextFile(Bytes.of(""));
        } else if (is.type() != Type.FILE) {
            throw new PlanException(Messages.text(
                    "EditedFile.notRegularFile",
                    path,
                    is.type(),
                    is.type() == Type.LINK ? Messages.text("EditedFile.useTarget", is.target()) : ""));
        } else if (file == null) {
            throw new PlanException(Messages.text("EditedFile.tooLarge", path, FilesSource.CONTENT_LIMIT / 1024));
        } else if (file.isRegular()) {
            return file;
        }
        String text = new String(file.bytes().toArray(), StandardCharsets.ISO_8859_1);
        if (text.contains("\0")) {
            throw new PlanException(Messages.text("EditedFile.binary", path));
        } else if (text.contains("\r") && !text.contains("\n") && !edit.replacesReturns()) {
            throw new PlanException(Messages.text("EditedFile.onlyReturns", path));
        }
        return file;
    }

    private List<Operation> operations(FileEdit edit, @Nullable Bytes before, @Nullable Bytes after) {
        NewContent result = new NewContent.Edited(edit, create, before, after);
        return List.of(new Effect.PlacedFile(
                        path, before == null, result, Attributes.ANY, fresh(), Validators.of(path, validate))
                .operation(Messages.text("Operation.edit", path)));
    }

    private Attributes fresh() {
        return owners.on(FileState.ABSENT, Type.FILE, newMode()).or(newMode());
    }

    private String newMode() {
        return secret ? "0600" : "0644";
    }
}
