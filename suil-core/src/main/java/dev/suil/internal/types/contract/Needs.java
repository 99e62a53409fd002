package dev.suil.internal.types.contract;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Need;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prerequisites shared by several resource types. When in doubt, a need counts as met, because wrongly reporting it as
 * unmet would block the whole apply.
 */
public final class Needs {

    private static final Set<Type> FILES = Set.of(Type.FILE, Type.SPECIAL);

    private Needs() {}

    /** The parent folder of {@code path} must exist. */
    public static Need folderOf(String path) {
        String folder = Check.parent(path);
        return at(folder, state -> !FILES.contains(state.type()), Messages.text("Needs.missingDirectory", folder));
    }

    /** {@code path} must exist. */
    public static Need exists(String path) {
        return at(path, state -> true, Messages.text("DatabaseEdit.missing", path));
    }

    /**
     * {@code path} must satisfy {@code holds}. It may be missing if a link above it may point elsewhere when the
     * operation runs.
     */
    private static Need at(String path, Predicate<FileState> holds, String missing) {
        List<Fact<FileKey, FileState>> above = above(path);
        Fact<FileKey, FileState> self = FilesSource.attributes(path);
        Set<Fact<?, ?>> reads = new HashSet<>(above);
        if (!path.equals("/")) {
            reads.add(self);
        }
        return new Need(
                reads,
                facts -> path.equals("/")
                        || (facts.get(self).exists()
                                ? holds.test(facts.get(self))
                                : above.stream().anyMatch(folder -> leadsElsewhere(facts.get(folder)))),
                missing,
                changed -> changed.key() instanceof CommandCheck.Exists made
                        && (path + "/").startsWith(made.path() + "/"));
    }

    private static boolean leadsElsewhere(FileState folder) {
        return folder.type() == Type.LINK || folder.type() == Type.UNKNOWN;
    }

    /** No folder above {@code path} may be a file. Missing folders are OK, since they are created. */
    public static Need foldersAbove(String path) {
        List<Fact<FileKey, FileState>> above = above(path);
        Set<Fact<?, ?>> reads = new HashSet<>(above);
        // Planning then fails if a link in the path belongs to another user.
        reads.add(FilesSource.attributes(path));
        return new Need(
                reads,
                facts -> above.stream()
                        .noneMatch(folder -> FILES.contains(facts.get(folder).type())),
                Messages.text("Needs.parentIsFile", path),
                changed -> false);
    }

    private static List<Fact<FileKey, FileState>> above(String path) {
        List<Fact<FileKey, FileState>> above = new ArrayList<>();
        for (String folder = Check.parent(path); !folder.equals("/"); folder = Check.parent(folder)) {
            above.add(FilesSource.attributes(folder));
        }
        return above;
    }

    /** The user {@code name} must exist. */
    public static Need user(String name) {
        return Need.of(
                Accounts.of(Accounts.Kind.USER, name),
                Accounts.Entry::exists,
                Messages.text("Needs.missingUser", name));
    }

    /** The group must exist; {@code name} is its name or number. */
    public static Need group(String name) {
        return Need.of(
                Accounts.of(Accounts.Kind.GROUP, name),
                Accounts.Entry::exists,
                Messages.text("Needs.missingGroup", name));
    }

    /** The programs that change accounts must be installed. On every OS family they are in one package. */
    public static Need accountPrograms() {
        Need need = program("useradd");
        return new Need(need.reads(), need.isMet(), Messages.text("Needs.missingUseradd"), need.mayBring());
    }

    /** Owner and group must exist, unless they are numbers. */
    public static List<Need> owners(Attributes attributes) {
        List<Need> needs = new ArrayList<>();
        if (attributes.owner() != null && !isNumber(attributes.owner())) {
            needs.add(user(attributes.owner()));
        }
        if (attributes.group() != null && !isNumber(attributes.group())) {
            needs.add(group(attributes.group()));
        }
        return needs;
    }

    private static boolean isNumber(String account) {
        return account.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /** No other account may have this ID. */
    public static Need free(Accounts.Kind kind, String name, long id) {
        boolean user = kind == Accounts.Kind.USER;
        return Need.of(
                Accounts.of(kind, Long.toString(id)),
                entry -> !entry.exists() || entry.name().equals(name),
                user ? Messages.text("Needs.uidTaken", id) : Messages.text("Needs.gidTaken", id));
    }

    /** One of {@code programs} must be installed. */
    public static Need program(String... programs) {
        String all = String.join(" or ", programs);
        List<String> tests = new ArrayList<>();
        for (String program : programs) {
            tests.add("command -v " + Sh.quote(program));
        }
        return Need.of(
                        CommandChecks.holds(Messages.text("Needs.installed", all), String.join(" || ", tests)),
                        installed -> installed,
                        Messages.text("Needs.notInstalled", all))
                .orBroughtBy(changed -> bringsFiles(changed)
                        || List.of(programs).stream().anyMatch(program -> isFile(changed, "/" + program)));
    }

    private static boolean isFile(Fact<?, ?> changed, String end) {
        return changed.key() instanceof FileKey file && file.path().endsWith(end);
    }

    /** True if {@code changed} adds files that are not known individually, from a Git tree or an archive. */
    public static boolean bringsFiles(Fact<?, ?> changed) {
        return changed.key() instanceof Trees.Filled
                || changed.key() instanceof FileKey file && file.path().contains("/" + Trees.STAMP);
    }

    /** Accepts files under one of {@code folders}, and changes that may add such files. */
    public static Predicate<Fact<?, ?>> filesBelow(String... folders) {
        return changed -> bringsFiles(changed)
                || changed.key() instanceof FileKey file
                        && List.of(folders).stream()
                                .anyMatch(folder -> file.path().startsWith(folder));
    }

    /**
     * The program that {@code command} runs must exist. Returns no need if the program cannot be determined, since a
     * shell command can run anything.
     */
    public static List<Need> programOf(@Nullable Command command) {
        return Stream.ofNullable(command)
                .flatMap(Needs::programName)
                .map(name -> name.startsWith("/") ? exists(name) : program(name))
                .toList();
    }

    /** The name or absolute path of the program that {@code command} runs, if that is certain. */
    public static Stream<String> programName(Command command) {
        String first = command.words().get(0);
        if (command.shell()) {
            first = first.matches("[A-Za-z0-9_./%:,@+= -]+") ? first.strip().split(" ")[0] : "";
        }
        return Stream.of(first).filter(name -> name.matches("[A-Za-z0-9_.+-]+|(/[A-Za-z0-9_.+-]+)+"));
    }

    /** The file or the program that a node needs to download {@code url}. */
    public static Need fetching(String url) {
        return url.startsWith("file://") ? exists(url.substring("file://".length())) : program("curl", "wget");
    }
}
