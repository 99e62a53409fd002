package dev.suil.internal.types.source;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.EditedFields;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.file.DirectoryPurge;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.internal.types.write.NewContent;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An unpacked archive. The file {@code .suil-archive} in the directory records which archive was unpacked there last.
 * It has the same owner, group and mode as the other files. For several archives in one directory, see {@link ArchivePart}.
 *
 * @param path the directory to unpack into
 * @param url the URL from which the node downloads the archive; null if {@code source} contains it
 * @param source the archive itself; null if it is downloaded
 * @param checksum an algorithm and hex digits: {@code sha256:...}. If it is empty, an archive on the node is compared
 *     with the one that was unpacked, and any other URL is downloaded once
 * @param attributes the owner, group and mode of the unpacked files. Only folders and programs get execute permission
 * @param removeOld whether the unchanged files of earlier archives are removed; null for those with which this one
 *     would mix
 * @param spared the paths in the directory that other resources claim; null until it is planned
 * @param hidden the files in the directory that other resources hide from some users; null for none
 * @param parts its own part of the directory, and then those of the other archives there; null if it is alone
 */
public record ArchiveResource(
        String path,
        @Nullable String url,
        @Nullable Bytes source,
        String checksum,
        Attributes attributes,
        Unpacking unpacking,
        @Nullable Boolean removeOld,
        @Nullable Set<String> spared,
        @Nullable List<PathAttributes> hidden,
        @Nullable List<ArchivePart> parts,
        @Nullable String creates)
        implements AdaptsToOthers, ExplainsSteps, Replaced.Source, UnreadableFields.Source {

    /** The file that records which archive was unpacked last. */
    static final String STAMP = Trees.STAMP;

    @Override
    public ResourceId id() {
        return parts == null ? new ResourceId("archive", path) : part().id();
    }

    public ArchivePart part() {
        return parts == null ? new ArchivePart(path, unpacking.include()) : parts.get(0);
    }

    /** Whether {@code other} is the same archive in the same directory, and only it has an {@code include}. */
    public boolean isNarrowedBy(ArchiveResource other) {
        return unpacking.include().isEmpty()
                && !other.unpacking.include().isEmpty()
                && path.equals(other.path)
                && Objects.equals(url, other.url)
                && Objects.equals(source, other.source);
    }

    /** Returns this archive as the part {@code own} of a directory that has {@code all} these parts. */
    public ArchiveResource sharing(ArchivePart own, Collection<ArchivePart> all) {
        List<ArchivePart> shared = Stream.concat(
                        Stream.of(own), all.stream().sorted(Comparator.comparing(ArchivePart::stamp)))
                .distinct()
                .toList();
        return new ArchiveResource(
                path, url, source, checksum, attributes, unpacking, removeOld, spared, hidden, shared, creates);
    }

    /** The id that it has had if it has just started or ceased to share its directory. */
    public ResourceId otherId() {
        return parts == null ? part().id() : new ResourceId("archive", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(Set.of(FilesSource.attributes(path)));
        for (String stamp : List.of(STAMP, part().stamp())) {
            reads.addAll(List.of(part().content(stamp), old(stamp)));
        }
        String compared = compared();
        if (compared != null) {
            reads.add(FilesSource.digest(compared));
        }
        if (creates != null) {
            reads.add(FilesSource.attributes(creates));
        }
        return reads;
    }

    @Override
    public Footprint footprint() {
        // Alone, it only keeps its part from becoming a leftover.
        Removal ofPart = parts == null ? Removal.NONE : new ArchiveRemoval(part()).stored();
        return Footprint.of(
                        Claim.entriesOf(path).partly().removed(Removal.of("tree", path, STAMP)),
                        Claim.uses(stampPath(STAMP)),
                        Claim.thing("archive", part().id().name(), ofPart))
                .and(Fetched.origin(url));
    }

    /**
     * The path of the archive on the node, if its digest determines whether to unpack it; null if the declaration alone
     * determines that.
     */
    private @Nullable String compared() {
        return url != null && checksum.isEmpty() && url.startsWith("file://")
                ? url.substring("file://".length())
                : null;
    }

    @Override
    public Resource among(Set<Fact<?, ?>> asked) {
        Attributes effective = attributes.in(stampPath(STAMP), asked);
        return new ArchiveResource(
                path, url, source, checksum, effective, unpacking, removeOld, spared, hidden, parts, creates);
    }

    @Override
    public Resource sparing(Set<String> paths) {
        return new ArchiveResource(
                path, url, source, checksum, attributes, unpacking, removeOld, paths, hidden, parts, creates);
    }

    @Override
    public Resource skipping(List<PathAttributes> below) {
        return new ArchiveResource(
                path, url, source, checksum, attributes, unpacking, removeOld, spared, below, parts, creates);
    }

    private boolean mustRemoveOld() {
        return Boolean.TRUE.equals(removeOld);
    }

    /** Whether earlier archives can have left folders of their own, which only pruning removes. */
    boolean leavesOldFolders() {
        return removeOld == null && unpacking.strip() == 0;
    }

    /** Whether a step with these changes removes files, although the item does not say so. */
    public boolean removesByDefault(List<StepChange> changes) {
        return removeOld == null && changes.stream().anyMatch(change -> change.aspect() == StepChange.Aspect.REMOVAL);
    }

    private Operation oldFilesRemoval(String stamp) {
        return OldFiles.removal(
                path,
                stamp,
                declared(),
                mustRemoveOld()
                        ? OldFiles.Scope.STATED
                        : leavesOldFolders() ? OldFiles.Scope.INSIDE : OldFiles.Scope.ALL);
    }

    private Set<String> declared() {
        return spared == null ? Set.of() : spared;
    }

    private Fact<OldFiles.Key, OldFiles.Found> old(String stamp) {
        return new Fact<>(OldFiles.INSTANCE, new OldFiles.Key(path, stamp, mustRemoveOld(), false));
    }

    @Override
    public List<PathAttributes> pathAttributes() {
        return List.of(new PathAttributes(path, attributes, true));
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(Needs.owners(attributes));
        needs.add(Needs.foldersAbove(path));
        if (url != null) {
            needs.add(Needs.fetching(url));
        }
        needs.addAll(unpacking.needs());
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        if (creates != null && facts.get(FilesSource.attributes(creates)).exists()) {
            return Work.nothing();
        }
        FileState folder = facts.get(FilesSource.attributes(path));
        switch (folder.type()) {
            case FILE, LINK, SPECIAL -> throw new PlanException(Messages.text("ArchiveResource.notDirectory", path));
            default -> {}
        }
        String stamp = folder.exists() ? stamp(facts) : newStamp();
        FileState there = folder.exists() ? facts.get(part().content(stamp)) : FileState.ABSENT;
        FileState is = there.type() == Type.FILE ? there : FileState.ABSENT;
        CharSequence wanted = version(facts);
        String has = text(is).map(Stamps::current).orElse("");
        Bytes text = Bytes.of(Stamps.of(wanted.toString()) + "\n" + unpacking.choices());
        List<StepChange> changes = new ArrayList<>();
        if (!Bytes.of(has).equals(text)) {
            changes.add(StepChange.of("archive", unpacked(has), wanted));
        } else if (EditedFields.has(id(), UnreadableFields.URL, facts)) {
            changes.add(StepChange.of(UnreadableFields.URL, "another", url));
        }
        changes.addAll(ofFiles().changes(is));
        boolean removes = !Boolean.FALSE.equals(removeOld) && is.exists();
        boolean otherFiles =
                changes.stream().anyMatch(change -> change.isOf("archive") || change.isOf(UnreadableFields.URL));
        if (removes && (mustRemoveOld() ? !facts.get(old(stamp)).known() || !changes.isEmpty() : otherFiles)) {
            // Only unpacking shows which files the archive has.
            changes.add(oldFilesGo(Message.of("Change.unknown")));
        }
        if (changes.isEmpty() && !force) {
            return removes ? withoutOldFiles(stamp, facts) : Work.nothing();
        }
        Operation operation =
                Operation.of(Messages.text("ArchiveResource.unpack", path), script(stamp, otherStamps(facts)));
        List<Operation> operations = new ArrayList<>(List.of(operation.withInput(input())));
        if (removes) {
            operations.add(oldFilesRemoval(stamp));
        }
        return new Work(changes, operations, predict(folder, stamp, text, facts));
    }

    @Override
    public Optional<Replaced> replaced(List<StepChange> changes) {
        return Optional.of(new Replaced(path, false, false));
    }

    /** With a checksum, the stamp lacks the address. A list of digests can be the same for all versions. */
    @Override
    public Optional<UnreadableFields> unreadableFields() {
        Optional<Fetched> source =
                Optional.ofNullable(url).filter(any -> !checksum.isEmpty()).map(from -> new Fetched(from, checksum));
        return Optional.of(UnreadableFields.fetching(source.orElse(null))
                .exceptFolders("owner", attributes.owner())
                .exceptFolders("group", attributes.group())
                .exceptFolders("mode", attributes.mode()));
    }

    private Work withoutOldFiles(String stamp, Facts facts) {
        OldFiles.Found found = facts.get(old(stamp));
        List<String> old = new ArrayList<>(found.without(declared()));
        old.removeAll(leavesOldFolders() ? Set.copyOf(found.apart()) : Set.of());
        if (old.isEmpty()) {
            return Work.nothing();
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(Trees.unsettled(path, facts));
        predicted.put(old(stamp), found.less(Set.copyOf(old)));
        return new Work(
                List.of(oldFilesGo(DirectoryPurge.listed(path, old))), List.of(oldFilesRemoval(stamp)), predicted);
    }

    private static StepChange oldFilesGo(CharSequence files) {
        return StepChange.of(StepChange.Aspect.REMOVAL, "old files", files, "absent");
    }

    /** What identifies this archive. Its stamp has that, or a digest of it. */
    private CharSequence version(Facts facts) {
        String compared = compared();
        if (compared == null) {
            return declaredVersion();
        }
        FileState archive = facts.get(FilesSource.digest(compared));
        switch (archive.type()) {
            case LINK -> throw new PlanException(Messages.text("ArchiveResource.isLink", compared, archive.target()));
            case DIRECTORY, SPECIAL -> throw new PlanException(Messages.text("ArchiveResource.notFile", compared));
            default -> {}
        }
        return archive.sha256() == null ? Message.of("Change.unknown") : "sha256:" + archive.sha256();
    }

    private Map<Fact<?, ?>, Object> predict(FileState folder, String stamp, Bytes text, Facts facts) {
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(Trees.unsettled(path, facts));
        if (!folder.exists()) {
            predicted.putAll(DirectoryResource.above(path, facts));
            predicted.putAll(
                    FilesSource.known(path, facts, state -> ofFolders().predict(Type.DIRECTORY, state, "0755")));
            for (String name : List.of(STAMP, part().stamp())) {
                predicted.putAll(FilesSource.predict(stampPath(name), FileState.ABSENT));
            }
        }
        FileState written =
                ofFiles().predict(Type.FILE, FileState.ABSENT, "0644").withContent(text);
        predicted.putAll(FilesSource.predict(stampPath(stamp), written));
        if (!Boolean.FALSE.equals(removeOld)) {
            predicted.put(old(stamp), OldFiles.Found.NONE);
        }
        return predicted;
    }

    private String declaredVersion() {
        return checksum.isEmpty() ? Objects.requireNonNull(url) : checksum;
    }

    private static Optional<String> text(FileState stamp) {
        return stamp.bytes().map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8));
    }

    private static @Nullable String unpacked(String stamp) {
        return stamp.lines()
                .findFirst()
                .map(line -> line.startsWith("address:") ? "another" : line)
                .orElse(null);
    }

    /** Whether one of its {@link Stamps} has an older format. */
    boolean hasOlderStamp(Facts facts) {
        return Stream.of(STAMP, part().stamp())
                .map(part()::content)
                .filter(facts::has)
                .flatMap(fact -> text(facts.get(fact)).stream())
                .anyMatch(text -> !Stamps.current(text).equals(text));
    }

    /** The archive itself, or the first line of its stamp and its address. */
    private Bytes input() {
        return url == null
                ? Objects.requireNonNull(source)
                : Bytes.joining(
                        List.of(Bytes.of(Stamps.of(declaredVersion()) + "\n"), new Fetched(url, checksum).input()));
    }

    private String stampPath(String stamp) {
        return path + "/" + stamp;
    }

    /** The name of its stamp. */
    private String stamp(Facts facts) {
        return part().stampIn(facts).orElseGet(this::newStamp);
    }

    private String newStamp() {
        return parts == null ? STAMP : part().stamp();
    }

    /** The stamps of the other archives that are declared for the directory. */
    private List<String> otherStamps(Facts facts) {
        return (parts == null ? Stream.<ArchivePart>empty() : parts.stream().skip(1))
                .map(other -> other.stampIn(facts).orElseGet(other::stamp))
                .toList();
    }

    /** The attributes of files that are not programs. */
    private Attributes ofFiles() {
        return withMode(mode -> mode & 0666);
    }

    /** The attributes of folders and programs. Anyone who can read them can also enter or execute them. */
    private Attributes ofFolders() {
        return withMode(mode -> mode | (mode & 0444) >> 2);
    }

    private Attributes withMode(IntUnaryOperator change) {
        String mode = attributes.mode();
        return mode == null
                ? attributes
                : new Attributes(
                        attributes.owner(),
                        attributes.group(),
                        FileState.modeText(change.applyAsInt(Integer.parseInt(mode, 8))));
    }

    private String script(String stamp, List<String> others) {
        return "path=" + Sh.quote(path) + "\n"
                + OldFiles.naming(stamp)
                + (others.isEmpty() ? "" : "suil_others=" + Sh.quote(String.join(" ", others)) + "\n")
                + FolderScripts.MAKE
                + TreeMerge.FUNCTIONS + OwnFiles.FUNCTIONS
                + TreeMerge.START + """
                if [ -n "$missing" ]; then
                  :
                """
                + ofFolders().script(".").indent(2)
                + """
                fi
                suil_stage
                mkdir old fresh
                """
                + fetch()
                + unpacking.script(source != null && source.length() > NewContent.Sent.LARGE)
                + "{ printf '%s\\n' \"$version\"; printf %s " + Sh.quote(unpacking.choices())
                + "; } > stamp\nchmod 644 stamp\nmv -f stamp new/" + stamp + "\n"
                + attributesScript()
                + hiddenScript()
                + Bundled.script(ArchiveResource.class, "archive-move.sh");
    }

    /** Script lines that write the archive to the file {@code archive}, and set {@code version}. */
    private String fetch() {
        if (url == null) {
            return "cat > archive\n" + Fetched.verify(checksum, "archive") + "version=" + Sh.quote(checksum) + "\n";
        }
        return "IFS= read -r version\n" + Fetched.READ_INPUT + new Fetched(url, checksum).script("archive")
                + (compared() == null ? "" : "version=$(sha256sum < archive)\nversion=sha256:${version%% *}\n");
    }

    /** Script lines that set the attributes of everything in the folder {@code new}. */
    private String attributesScript() {
        String owners = new Attributes(attributes.owner(), attributes.group(), null).script("{} +");
        return (owners.isEmpty() ? "" : "find new -exec " + owners)
                + (attributes.mode() == null
                        ? ""
                        : "find new '(' -type d -o -type f -perm -100 ')' -exec " + modeScript(ofFolders())
                                + "find new -type f ! -perm -100 -exec " + modeScript(ofFiles()));
    }

    /** Script lines that give the {@link #hidden} files their attributes. Without its owner, such a file stays private. */
    private String hiddenScript() {
        StringBuilder script = new StringBuilder();
        for (PathAttributes file : hidden == null ? List.<PathAttributes>of() : hidden) {
            String name = "new" + DirectoryPurge.literal(file.path().substring(path.length()));
            String set = "exec 2>/dev/null; trap '[ $? = 0 ] || chmod go= \"$1\"' EXIT; set -e\n"
                    + file.attributes().script("\"$1\"");
            script.append(Sh.words(List.of(
                            "find", "new", "-path", name, "-type", "f", "-exec", "sh", "-c", set, "sh", "{}", ";")))
                    .append('\n');
        }
        return script.toString();
    }

    private static String modeScript(Attributes attributes) {
        return new Attributes(null, null, attributes.mode()).script("{} +");
    }

    @Override
    public boolean isCreatedBy(List<StepChange> changes) {
        return StepChange.areAllNew(changes);
    }
}
