package dev.suil.internal.types.file;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.lines.DropIns;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.LineAccess;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Precious;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.SetAside;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FileScripts;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes back a file: removes one that suil created, and restores one that it replaced.
 *
 * @param part how much of the file suil decided
 * @param written the start of the digest of the declared content; empty if only the host knows it
 * @param marks the marks of the declared lines, in a file of keys or sudo rules
 * @param shared whether others read its content in the same run
 * @param links the links that enable it, if it is a site and was {@link #pinned}
 */
public record FileRemoval(
        String path, Part part, String written, List<String> marks, boolean shared, List<String> links)
        implements Grant {

    /** The mark of a service's file that suil found exactly as it was declared, and has changed since. Hosts store it. */
    private static final String ONCE_AS_DECLARED = "once as declared";

    FileRemoval(String path, Part part, String written, List<String> marks, boolean shared) {
        this(path, part, written, marks, shared, List.of());
    }

    /** The host stores these names. */
    public enum Part {
        /** Only the owner and mode. A new file is empty. */
        ATTRIBUTES,
        /** The content of a new file. */
        SEED,
        /** The content of a new file, which only the host knows. */
        DOWNLOAD,
        CONTENT,
        /** The file behind a link at the path. */
        TARGET,
        /** The data says that the file must stay. */
        PRECIOUS,
        /** A private key that the host made, or its certificate. */
        KEY
    }

    public FileRemoval readingContent() {
        return new FileRemoval(path, part, written, marks, true);
    }

    /** @param content null if it is not known */
    public static Removal stated(String path, Part part, @Nullable Bytes content) {
        List<String> arguments = new ArrayList<>(List.of(path, part.name()));
        if (part != Part.ATTRIBUTES) {
            arguments.add(content == null ? "" : PathNote.digest(content.sha256()));
        }
        if (content != null
                && (path.contains("sudoers") || path.contains("authorized_") || path.contains("doas"))
                && AccessFiles.grants(path)) {
            arguments.addAll(AccessFiles.marks(path, content));
        }
        return new Removal("file", arguments, false, false);
    }

    /**
     * Returns the removal {@code now}, which remembers whether the host had the file of a service as it was declared.
     *
     * @param asFound whether suil had never changed the file until {@code old} was stored
     */
    public static Removal remembering(Removal now, Removal old, boolean asFound) {
        boolean same = Stream.of(now, old)
                .allMatch(one -> one.kind().equals("file") && one.arguments().indexOf(Part.CONTENT.name()) == 1);
        return same
                        && (asFound || old.arguments().contains(ONCE_AS_DECLARED))
                        && ServiceFiles.has(now.arguments().get(0))
                ? new Removal(
                        "file",
                        Stream.concat(now.arguments().stream(), Stream.of(ONCE_AS_DECLARED))
                                .toList(),
                        false,
                        false)
                : now;
    }

    /** Whether {@code removal} is that of a file which the data wants to stay. */
    public static boolean keeps(Removal removal) {
        return removal.kind().equals("file") && removal.arguments().indexOf(Part.PRECIOUS.name()) == 1;
    }

    /** Reads the arguments of {@link #stated}. A path alone stands for a file of which nothing more is known. */
    public static FileRemoval of(List<String> arguments) {
        int size = arguments.size();
        return new FileRemoval(
                Check.pathBelowRoot(arguments.get(0)),
                size > 1 ? Part.valueOf(arguments.get(1)) : Part.ATTRIBUTES,
                size > 2 ? arguments.get(2) : "",
                arguments.subList(Math.min(3, size), size),
                false);
    }

    private Fact<FileKey, FileState> state() {
        return part == Part.ATTRIBUTES || part == Part.SEED || part == Part.PRECIOUS || part == Part.KEY
                ? FilesSource.attributes(path)
                : FilesSource.digest(path);
    }

    private boolean judgesContent() {
        return part != Part.ATTRIBUTES && part != Part.PRECIOUS && part != Part.KEY;
    }

    /** Whether the lines of the file decide. Of any other, only its digest does, and whether it holds a private key. */
    private boolean judgesLines() {
        return shared
                || AccessFiles.concerns(path)
                || LineAccess.isIn(path)
                || Precious.mayMount(path)
                || ServiceFiles.has(path);
    }

    private Fact<FileKey, FileState> whole() {
        if (!judgesContent()) {
            return state();
        }
        return judgesLines() ? FilesSource.content(path, null) : FilesSource.digest(path);
    }

    /** A large file is a program or data that may only mention a key. */
    private boolean hostFindsKey(FileState is, Facts facts) {
        return judgesContent()
                && !judgesLines()
                && is.size() <= FilesSource.CONTENT_LIMIT
                && facts.get(KeySearch.in(path));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(state());
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        Set<Fact<?, ?>> reads = new HashSet<>(SuilLogin.readsFor(path));
        reads.addAll(List.of(whole(), Originals.of(path)));
        if (judgesContent() && !judgesLines()) {
            reads.add(KeySearch.in(path));
        }
        unit().ifPresent(unit -> reads.addAll(List.of(isPackaged(unit), isInactive(unit))));
        if (ServiceFiles.has(path)) {
            reads.add(ServiceFiles.isOfPackage(path));
            ServiceFiles.links(path).ifPresent(reads::add);
        }
        reads.addAll(new DropInRemoval(this).reads());
        return reads;
    }

    private String content(Facts facts) {
        return facts.get(whole()).bytes().map(FileRemoval::text).orElse("");
    }

    private boolean isAsWritten(FileState is, String left) {
        String now = PathNote.digest(is.sha256());
        return part == Part.ATTRIBUTES ? is.size() == 0 : now.equals(written) || now.equals(left);
    }

    /**
     * Whether it is the file of a service, the host had it as the data declared it, and no package owns it.
     *
     * @param found the note from before suil's first change; null if there was no change
     */
    public boolean canRetire(@Nullable String found, Facts facts) {
        FileState is = facts.get(whole());
        return part == Part.CONTENT
                && is.isFile()
                && (found == null
                        || marks.contains(ONCE_AS_DECLARED)
                        || found.endsWith(":" + PathNote.digest(is.sha256()))
                        || Optional.ofNullable(facts.get(Originals.of(path)).content())
                                .filter(original -> ServiceFiles.hasSameJobs(path, text(original), content(facts)))
                                .isPresent())
                && ServiceFiles.canRetire(path, content(facts))
                && !facts.get(ServiceFiles.isOfPackage(path));
    }

    /** The keys of what has no use without the file: its unit, or the links of its site. Empty if it was edited. */
    public Set<String> followers(String left, Facts facts) {
        if (!isAsWritten(facts.get(whole()), left)) {
            return Set.of();
        }
        return Stream.concat(
                        unit().filter(unit -> !facts.get(isPackaged(unit))).map(unit -> "unit " + unit).stream(),
                        links(facts).stream().map(link -> "link " + link))
                .collect(Collectors.toSet());
    }

    private List<String> links(Facts facts) {
        return ServiceFiles.links(path)
                .filter(facts::has)
                .map(fact -> facts.get(fact).text())
                .map(text ->
                        text.lines().filter(link -> link.startsWith("/etc/")).toList())
                .orElse(List.of());
    }

    @Override
    public Removable pinned(Facts facts) {
        return new FileRemoval(path, part, written, marks, shared, links(facts));
    }

    @Override
    public Optional<String> note(Facts facts) {
        return PathNote.of(facts.get(state()));
    }

    @Override
    public boolean hasUnseenChanges(String note) {
        return part == Part.TARGET && note.startsWith(FileState.Type.LINK.name());
    }

    @Override
    public boolean exists(Facts facts) {
        FileState.Type type = facts.get(state()).type();
        return type == FileState.Type.FILE || type == FileState.Type.LINK && part == Part.TARGET;
    }

    @Override
    public boolean acceptsOthers() {
        return part == Part.DOWNLOAD;
    }

    @Override
    public String left(String earlier, Facts facts) {
        boolean decided = part == Part.CONTENT || part == Part.TARGET || part == Part.DOWNLOAD && earlier.isEmpty();
        if (!decided) {
            return earlier;
        }
        String now = PathNote.digest(facts.get(state()).sha256());
        return now.equals(written) ? "" : now;
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        FileState is = facts.get(whole());
        String content = is.bytes().map(FileRemoval::text).orElse("");
        PathNote found = past.found() == null || past.found().isEmpty() ? null : PathNote.parse(past.found());
        if (part == Part.PRECIOUS || is.type() != FileState.Type.FILE) {
            return Verdict.keep(
                    part == Part.PRECIOUS ? Messages.text("FileRemoval.precious") : Messages.text("FileRemoval.link"));
        } else if (DropIns.isOfSshd(path) && past.created()) {
            return isAsWritten(is, past.left())
                    ? Verdict.remove(new DropInRemoval(this).withRisk(removed(past, facts), content))
                    : Verdict.unproven(Messages.text("FileRemoval.changed"));
        } else if (AccessFiles.limits(path, content)) {
            return Verdict.keep(AccessFiles.whyKept(path));
        } else if (Precious.mounts(path, content)) {
            return Verdict.keep(Messages.text("Precious.mount"));
        } else if (part == Part.KEY || Precious.holdsPrivateKey(path, content) || hostFindsKey(is, facts)) {
            return Verdict.keep(Messages.text("FileRemoval.privateKey"));
        }
        String now = PathNote.digest(is.sha256());
        boolean asWritten = isAsWritten(is, past.left());
        List<String> own = SuilLogin.readsFor(path).isEmpty()
                ? List.of()
                : AccessFiles.rules(content).stream()
                        .filter(rule -> SuilLogin.needsRule(path, rule, facts))
                        .toList();
        boolean forbids = AccessFiles.grants(path)
                && AccessFiles.rules(content).stream().anyMatch(rule -> AccessFiles.isLimit(path, rule));
        if (DropIns.isOfSudo(path) && past.created() && own.isEmpty() && (asWritten || !hasGrants(content))) {
            return ofSudoDropIn(is, past, asWritten, facts);
        } else if (AccessFiles.grants(path) && (found != null || !asWritten || !own.isEmpty() || forbids)) {
            return withoutGrants(is, past, found, own, facts);
        } else if (found == null) {
            return asWritten
                    ? Verdict.remove(removed(past, facts))
                    : Verdict.unproven(Messages.text("FileRemoval.changed"));
        } else if (found.type() == FileState.Type.FILE
                && (found.detail().equals(now) || part != Part.CONTENT && part != Part.TARGET)) {
            return attributesRestored(found, is, facts);
        } else if (!asWritten) {
            return Verdict.unproven(Messages.text("FileRemoval.changed"));
        }
        Verdict restored = restored(path, found, facts);
        return restored.changes() ? Verdict.remove(withUnits(restored.plan(), List.of())) : restored;
    }

    private boolean hasGrants(String content) {
        return AccessFiles.rules(content).stream().anyMatch(rule -> AccessFiles.isGrant(path, rule));
    }

    /** Its rules can always go. What else it has may have to wait. */
    private Verdict ofSudoDropIn(FileState is, Past past, boolean asWritten, Facts facts) {
        DropInRemoval dropIn = new DropInRemoval(this);
        String content = content(facts);
        Optional<String> stays = dropIn.neededAlias(content, past, facts)
                .map(alias -> Messages.text("FileRemoval.alias", alias))
                .or(() -> Optional.of(Messages.text("FileRemoval.restrictions"))
                        .filter(any -> past.onlyAccess()
                                && !DropIns.restrictions(path, content).isEmpty()));
        if (stays.isPresent()) {
            return new Verdict(withoutGrants(is, past, null, List.of(), facts).plan(), stays.get());
        }
        Work removal = dropIn.withRisk(removed(past, facts), content);
        return Verdict.remove(asWritten ? removal : SetAside.before(removal, path));
    }

    private Work removed(Past past, Facts facts) {
        List<Operation> before = new ArrayList<>();
        List<StepChange> changes = new ArrayList<>(List.of(FileState.Type.FILE.becoming(FileState.Type.ABSENT)));
        for (String link : links(facts)) {
            // Without the site, the link would keep its server from starting.
            before.add(Operation.of(Messages.text("Operation.remove", link), FileScripts.remove(link)));
            if (!past.going().contains("link " + link)) {
                changes.add(StepChange.of("link " + link, "present", "absent"));
            }
        }
        unit().filter(unit -> !past.declared().contains("unit " + unit))
                .ifPresent(unit -> before.add(Operation.of(
                        Messages.text("Operation.stop", unit),
                        "unit=" + Sh.quote(unit) + "\n" + Bundled.script(FileRemoval.class, "unit-file-stop.sh"))));
        Work plan = new Work(
                changes,
                List.of(Operation.of(Messages.text("Operation.remove", path), FileScripts.remove(path))),
                FilesSource.predict(path, FileState.ABSENT));
        Work whole = withUnits(new Effect.Removed(path, FileState.Type.FILE).of(plan), before);
        // A unit that was declared too has its own removal, which names this risk.
        return stoppedUnit(past, facts)
                .filter(unit -> !facts.get(isInactive(unit)) && !past.going().contains("unit " + unit))
                .map(unit -> whole.withRisk(Message.of("UnitRemoval.risk", unit)))
                .orElse(whole);
    }

    /** The unit that is stopped and unknown once this file is removed. */
    public Optional<String> stoppedUnit(Past past, Facts facts) {
        return unit().filter(unit ->
                past.created() && !past.declared().contains("unit " + unit) && !facts.get(isPackaged(unit)));
    }

    /** Whether the file only overrides that of a package. */
    private static Fact<?, Boolean> isPackaged(String unit) {
        return CommandChecks.holds(
                "a package has " + unit,
                Stream.of("/usr/lib", "/lib", "/usr/local/lib")
                        .map(folder -> "[ -e " + Sh.quote(folder + "/systemd/system/" + unit) + " ]")
                        .collect(Collectors.joining(" || ")));
    }

    private static Fact<?, Boolean> isInactive(String unit) {
        return CommandChecks.holds(
                unit + " is inactive",
                "systemctl show -p ActiveState -- " + Sh.quote(unit) + " 2>/dev/null | grep -qE '=(inactive|failed)$'");
    }

    /** Without a unit file, other services can be in another state. */
    private Work withUnits(Work plan, List<Operation> before) {
        boolean ofUnit = path.startsWith("/etc/systemd/system/") || path.startsWith("/etc/containers/systemd/");
        if (!ofUnit && before.isEmpty()) {
            return plan;
        }
        List<Operation> operations = new ArrayList<>(before);
        operations.addAll(plan.operations());

        return new Work(plan.changes(), operations, plan.predicted(), ofUnit);
    }

    private Verdict attributesRestored(PathNote found, FileState is, Facts facts) {
        // What an edit has left in the file may be a secret.
        String original = facts.get(Originals.of(path)).sha256();
        boolean edited = original != null && !original.equals(is.sha256());
        if (found.widens(is)
                && (edited
                        || (Integer.parseInt(String.valueOf(found.attributes().mode()), 8) & 06002) != 0)) {
            return Verdict.keep(Messages.text("FileRemoval.widens"));
        }
        FileResource file = new FileResource(path, null, found.attributes(), false, null, false);
        return Verdict.remove(file.work(facts.with(Map.of(FilesSource.attributes(path), is)), false));
    }

    /** Puts the file or link back that suil found at {@code path}. */
    public static Verdict restored(String path, PathNote found, Facts facts) {
        List<StepChange> changes =
                List.of(StepChange.of("content", Message.of("FileRemoval.ofSuil"), Message.of("FileRemoval.original")));
        if (found.type() == FileState.Type.LINK) {
            Work link = new LinkResource(path, found.detail(), true)
                    .work(facts.with(Map.of(FilesSource.attributes(path), FileState.ABSENT)), false);
            return Verdict.remove(new Work(changes, link.operations(), link.predicted()));
        }
        String sum = facts.get(Originals.of(path)).sha256();
        if (found.type() != FileState.Type.FILE || sum == null || !sum.startsWith(found.detail())) {
            return Verdict.unproven(Messages.text("FileRemoval.noOriginal"));
        }
        Bytes content = facts.get(Originals.of(path)).content();
        FileState then = content == null
                ? FileState.UNKNOWN
                : found.attributes()
                        .predict(FileState.Type.FILE, FileState.ABSENT, "0600")
                        .withContent(content);
        return Verdict.remove(new Work(
                changes,
                List.of(Originals.restore(path, facts.get(Originals.of(path)), found.attributes())),
                FilesSource.predict(path, then)));
    }

    /** The keys and rules that suil added go. Those that it replaced do not come back. */
    private Verdict withoutGrants(FileState is, Past past, @Nullable PathNote found, List<String> own, Facts facts) {
        Set<String> added = new HashSet<>(marks);
        own.forEach(rule -> added.remove(AccessFiles.mark(rule)));
        Bytes original = facts.get(Originals.of(path)).content();
        if (found != null && (original != null || found.detail().equals(PathNote.digest(is.sha256())))) {
            Bytes before = original != null ? original : is.bytes().orElse(Bytes.of(""));
            AccessFiles.rules(text(before)).forEach(line -> added.remove(AccessFiles.mark(line)));
        } else if (found != null && !marks.isEmpty()) {
            return Verdict.unproven(Messages.text("FileRemoval.noOriginal"));
        }
        String stays = own.isEmpty() ? Messages.text("FileRemoval.otherGrants") : SuilLogin.whyKept(path);
        String content = is.bytes()
                .map(bytes -> new String(bytes.toArray(), StandardCharsets.ISO_8859_1))
                .orElse("");
        String rest = AccessFiles.rules(content).stream()
                .filter(line ->
                        !added.contains(AccessFiles.mark(text(Bytes.of(line.getBytes(StandardCharsets.ISO_8859_1))))))
                .collect(Collectors.joining());
        Work plan = rest.equals(content)
                ? Work.nothing()
                : FileResource.of(path, Bytes.of(rest.getBytes(StandardCharsets.ISO_8859_1)), Attributes.ANY)
                        .work(facts, false);
        // Of a file that suil found, only the access is adopted.
        boolean adopted = !past.created() && found == null;
        if (adopted && rest.isBlank() && is.bytes().isPresent()) {
            return Verdict.remove(removed(past, facts));
        }
        return new Verdict(plan, adopted && !hasGrants(rest) ? null : stays);
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.UTF_8);
    }

    public Optional<String> unit() {
        return ServiceFiles.unit(path);
    }

    @Override
    public Footprint footprint() {
        Footprint file = new Footprint(
                Stream.concat(Stream.of(path), links.stream()).map(Claim::path).toList());
        return unit().filter(unit -> !unit.contains("@."))
                .map(unit -> file.and(Claim.unit(unit)))
                .orElse(file);
    }

    @Override
    public boolean givesAccess() {
        return part != Part.ATTRIBUTES && AccessFiles.grants(path);
    }

    /** What the file holds now decides. */
    @Override
    public boolean givesAccess(Facts facts) {
        if (!givesAccess()) {
            return false;
        }
        FileState is = facts.get(facts.has(whole()) ? whole() : state());
        return is.content() == null ? !is.isFile() || is.size() > 0 : hasGrants(text(is.content()));
    }

    @Override
    public boolean endsAccess(Facts facts) {
        String content = content(facts);
        return DropIns.isOfSshd(path)
                ? !DropIns.opening(content).isEmpty()
                        && DropIns.restrictions(path, content).isEmpty()
                : givesAccess(facts);
    }

    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        return Stream.concat(
                        Grant.super.access(facts, work).stream(),
                        new DropInRemoval(this).access(content(facts)).stream())
                .toList();
    }

    @Override
    public boolean isAdoptable(Facts facts) {
        return AccessFiles.isAdoptable(path) && !marks.isEmpty();
    }

    /** The whole file may go only if each of its rules was declared, and suil needs none. */
    @Override
    public List<String> endedBy(Facts facts) {
        if (!isAdoptable(facts)) {
            return List.of();
        }
        List<String> rules = AccessFiles.rules(
                        facts.get(whole()).bytes().map(FileRemoval::text).orElse(""))
                .stream()
                .filter(rule -> AccessFiles.isGrant(path, rule) || AccessFiles.isLimit(path, rule))
                .toList();
        List<String> ending = rules.stream()
                .filter(rule -> marks.contains(AccessFiles.mark(rule)) && !SuilLogin.needsRule(path, rule, facts))
                .toList();
        return ending.equals(rules)
                ? List.of(ItemText.of("file", path).absent())
                : ending.stream()
                        .filter(rule -> rule.lines().count() == 1)
                        .map(rule -> ItemText.of("line", path)
                                .text("text", rule.stripTrailing())
                                .absent())
                        .toList();
    }

    @Override
    public boolean serves() {
        return unit().isPresent();
    }

    @Override
    public Optional<String> wholePath() {
        return Optional.of(path);
    }
}
