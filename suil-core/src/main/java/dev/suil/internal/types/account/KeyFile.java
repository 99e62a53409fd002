package dev.suil.internal.types.account;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.NewContent;
import dev.suil.resource.Backup;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * A file with one public key per line, which only root and one user can write. A file in the user's home is changed as
 * that user, so that a link there can only lead to files that the user could write anyway.
 *
 * @param user the user who can write the file
 * @param path an absolute path, or the name of a file in the user's {@code .ssh} folder
 */
public record KeyFile(String user, String path) {

    /** The attributes to set on a file that was writable by another user. */
    private static final Attributes SAFE = new Attributes("root", "root", "0644");

    private boolean isInHome() {
        return !path.startsWith("/");
    }

    private Fact<String, SshFiles.Content> inHome() {
        return SshFiles.of(user, path);
    }

    /** The file as shown to the user. */
    String shown() {
        return isInHome() ? inHome().key() : path;
    }

    Set<Fact<?, ?>> reads() {
        return isInHome() ? Set.of(inHome(), UsersSource.of(user, false)) : Set.of(FilesSource.content(path, null));
    }

    Footprint footprint() {
        Footprint file = Footprint.of(Claim.partOf(shown())
                .saved(isInHome() ? Backup.PATH_AND_FOLDER : Backup.PATH)
                .removed(Removal.NONE));
        return isInHome() ? file : file.and(KeyFileRemoval.claim(path));
    }

    /** sshd ignores the file if another user owns it or its folder, or can write there. */
    List<PathAttributes> pathAttributes() {
        return isInHome()
                ? List.of(
                        new PathAttributes(Check.parent(shown()), new Attributes(user, null, "go-w"), false),
                        new PathAttributes(shown(), new Attributes(user, null, null), false))
                : List.of(new PathAttributes(path, new Attributes("root", null, null), false));
    }

    /** The lines that are not comments. Fails if the facts do not have them. */
    List<String> lines(Facts facts) {
        if (isInHome()) {
            return lines(readable(facts).bytes());
        }
        FileState is = facts.get(FilesSource.content(path, null));
        if (is.exists() && is.bytes().isEmpty()) {
            throw new PlanException(Messages.text("Leftovers.unreadable"));
        }
        return lines(is.bytes().orElse(Bytes.of("")));
    }

    private static List<String> lines(Bytes content) {
        return TextLines.of(content).lines().stream()
                .filter(line -> !KeysEdit.isComment(line))
                .toList();
    }

    /** The prerequisites for adding keys. Removing keys has none. */
    List<Need> needs() {
        return isInHome() ? List.of(Needs.user(user)) : List.of(Needs.user(user), Needs.folderOf(path));
    }

    /** @param edit returns the change for the lines of the file, without comments */
    Work plan(Function<List<String>, KeysEdit> edit, Facts facts, boolean force) {
        return isInHome() ? planInHome(edit, facts, force) : planAtPath(edit, facts, force);
    }

    private Work planAtPath(Function<List<String>, KeysEdit> wanted, Facts facts, boolean force) {
        FileState is = facts.get(FilesSource.content(path, null));
        Bytes content = is.content() == null ? Bytes.of("") : is.content();
        KeysEdit edit = wanted.apply(lines(content));
        Work plan = new EditedFile(path, true, null, false).plan(edit, facts, force);
        List<StepChange> changes = new ArrayList<>(plan.changes());
        if (changes.removeIf(change -> change.content() != null)) {
            changes.addAll(edit.changes(content));
        }
        Parts parts = new Parts(facts, force).add("", new Work(changes, plan.operations(), plan.predicted()));
        if (is.type() == Type.FILE && isOpen(is)) {
            FileState then = SAFE.predict(Type.FILE, is, "0644").withContent(edit.apply(content));
            Operation safe = Effect.PlacedFile.of(path, new NewContent.Untouched(), SAFE, SAFE)
                    .operation(Messages.text("Operation.setAttributes", path));
            parts.add("", new Work(SAFE.changes(is), List.of(safe), FilesSource.predict(path, then)));
        }
        return parts.plan();
    }

    private boolean isOpen(FileState is) {
        return (is.mode() & 022) != 0 || !is.owner().is("root") && !is.owner().is(user);
    }

    private SshFiles.Content readable(Facts facts) {
        SshFiles.Content is = facts.get(inHome());
        if (is.link()) {
            throw new PlanException(Messages.text("KeyFile.isLink", shown()));
        } else if (is.bytes().size() > SshFiles.LIMIT) {
            throw new PlanException(Messages.text("EditedFile.tooLarge", shown(), SshFiles.LIMIT / 1024));
        }
        return is;
    }

    private Work planInHome(Function<List<String>, KeysEdit> wanted, Facts facts, boolean force) {
        SshFiles.Content is = readable(facts);
        KeysEdit edit = wanted.apply(lines(is.bytes()));
        UserAccount account = facts.get(UsersSource.of(user, false));
        if (edit.removes() && !account.exists()) {
            return Work.nothing();
        }
        List<StepChange> changes = edit.changes(is.bytes());
        List<Operation> operations = new ArrayList<>();
        if (is.open() && (!edit.removes() || !changes.isEmpty())) {
            changes.add(0, StepChange.of("who may write", "others", user));
            operations.add(Operation.of(Messages.text("KeyFile.restoreOwner", user), giveBack(account)));
        }
        if (changes.isEmpty() && !force) {
            return Work.nothing();
        }
        operations.add(new Effect.Account()
                .of(Operation.of(Messages.text("Operation.edit", shown()), script(account, edit))
                        .withInput(edit.input().toArray())
                        .as(user)));
        return new Work(
                changes, operations, Map.of(inHome(), new SshFiles.Content(edit.apply(is.bytes()), false, false)));
    }

    private String variables(UserAccount account) {
        return "user=" + Sh.quote(user) + " name=" + Sh.quote(path) + "\n"
                + (account.directory()
                        ? "home=$(getent passwd \"$user\" | cut -d : -f 6)\n"
                        : "home=$(awk -F : -v name=\"$user\" '$1 == name { print $6; exit }' /etc/passwd)\n");
    }

    private String giveBack(UserAccount account) {
        return variables(account) + OtherUsers.ENTER + Bundled.script(KeyFile.class, "keys-give-back.sh");
    }

    private String script(UserAccount account, KeysEdit edit) {
        return variables(account) + Bundled.script(KeyFile.class, "keys-start.sh") + edit.script()
                + "mv -f \"$tmp\" \".ssh/$name\"\n";
    }
}
