package dev.suil.internal.types.system;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.edit.Ere;
import dev.suil.internal.types.edit.LineResource;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.fields.Validators;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Mounts;
import dev.suil.internal.types.paths.Mounts.State;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.write.AllOrNothing;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file system: its entry in {@code /etc/fstab}, and whether it is mounted. Null values are left unchanged.
 *
 * @param path the mount point
 * @param entry the whole entry; empty to remove it
 * @param mounted true to mount the file system, false to unmount it
 */
public record MountResource(
        String path, @Nullable String entry, @Nullable Boolean mounted)
        implements Replaced.Source, UnreadableFields.Source {

    private static final String FSTAB = "/etc/fstab";

    /** Matches an entry up to its mount point. */
    private static final String START = "^[[:space:]]*[^#[:space:]][^[:space:]]*[[:space:]]+";

    /** Makes systemd read the new entry. Its unit for the old entry would unmount the file system again. */
    private static final String RELOAD = "[ ! -d /run/systemd/system ] || systemctl daemon-reload || :\n";

    private static final String ABOVE = "suil_alone \"$path\" 'mount it elsewhere'\n";

    private static final String LOST = "echo \"$path was unmounted, and cannot be mounted again\" >&2";

    /** Mount points that a host needs, including everything under {@code /dev}, {@code /proc} and {@code /sys}. */
    private static final Pattern SYSTEM = Pattern.compile("/|/(dev|proc|sys)(/.*)?|/run(/lock|/user(/.*)?)?");

    /** Options that mark an entry as not required at boot. Without them, systemd waits and enters emergency mode. */
    private static final Pattern OPTIONAL = Pattern.compile("noauto|nofail|_netdev");

    /** An option of the file system with a value, and its name. */
    private static final Pattern WITH_VALUE = Pattern.compile("(?:^|,)(?!comment=)([a-z_]+)=");

    public MountResource {
        if (Boolean.FALSE.equals(mounted) && isOfSystem(path)) {
            throw new BadResource(Messages.text("MountResource.systemMount", path));
        }
    }

    /** True if {@code path} is mounted by the system itself rather than through {@code /etc/fstab}. */
    static boolean isOfSystem(String path) {
        return SYSTEM.matcher(path).matches();
    }

    @Override
    public ResourceId id() {
        return new ResourceId("mount", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>();
        if (entry != null) {
            reads.addAll(fstab(entry, match()).reads());
        }
        reads.add(fact());
        if (Boolean.TRUE.equals(mounted) || waitsForBoot()) {
            reads.add(hidesFiles());
            reads.add(hidesData());
        }
        return reads;
    }

    @Override
    public Footprint footprint() {
        return footprint(id(), entry, mounted, false);
    }

    /** The footprint of a file system or swap space. The name of swap space need not be a path. */
    static Footprint footprint(ResourceId id, @Nullable String entry, @Nullable Boolean mounted, boolean swap) {
        Claim claim = Claim.of(id).removed(MountRemoval.stated(id.name(), entry, mounted, swap));
        Footprint mount = Footprint.of(claim);
        // suil looks at a path that is merely used, which would hang if the server of the mount is gone.
        for (Claim point : BuiltInResource.using(id.name()).claims()) {
            mount = mount.and(point.saved(claim.backup()));
        }
        return entry != null ? mount.and(Claim.partOf(FSTAB).shared()) : mount;
    }

    /** The device must exist. udev has links to known devices; if the link is missing, findfs searches the devices. */
    private static Need labelled(String device) {
        int equals = device.indexOf('=');
        String link = "/dev/disk/by-" + device.substring(0, equals).toLowerCase(Locale.ROOT) + "/"
                + device.substring(equals + 1).replace("\"", "");
        return Need.of(
                CommandChecks.holds(
                        Messages.text("CommandCheck.exists", device),
                        "[ -e " + Sh.quote(link) + " ] || findfs " + Sh.quote(device.replace("\"", ""))
                                + " || ! command -v findfs"),
                there -> there,
                Messages.text("MountResource.noDevice", device));
    }

    public Fact<Mounts.Key, State> fact() {
        return Mounts.of(path, entry == null ? "" : entry);
    }

    @Override
    public List<Need> needs() {
        String[] fields = entry == null ? new String[0] : entry.split(" ", -1);
        List<String> options = fields.length > 3 ? List.of(fields[3].split(",")) : List.of("nofail");
        boolean mounts = Boolean.TRUE.equals(mounted) || mounted == null && mustMount();
        if (!mounts || options.contains("nofail")) {
            return List.of();
        }
        String device = Mounts.text(fields[0]);
        List<Need> needs = new ArrayList<>(List.of(Needs.foldersAbove(path)));
        if (device.matches("/[^/].*")) {
            needs.add(Needs.exists(device));
        } else if (device.matches("(UUID|LABEL|PARTUUID|PARTLABEL)=.+")) {
            needs.add(labelled(device));
        }
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        State is = facts.get(fact());
        Parts parts = new Parts(facts, force);
        Work entries = entry == null || !force && isListed(entry, match(facts), facts)
                ? Work.nothing()
                : fstab(entry, match(facts)).work(facts, force);
        boolean changed = !entries.changes().isEmpty();
        boolean another = is == State.ANOTHER || is != State.NOTHING && changed && isOfAnother(facts);
        if (mounted != null && !mounted) {
            unmount(parts, is != State.NOTHING, force);
        } else if (mounted != null && another) {
            unmount(parts, true, false);
        }
        if (mounted == null && is == State.NOTHING) {
            entries = tried(entries, this::tryScript);
        } else if (changed && !Boolean.TRUE.equals(mounted)) {
            entries = tried(entries, () -> tryBesideScript(is != State.NOTHING && !another));
        }
        parts.add("fstab", entries);
        if (Boolean.TRUE.equals(mounted)) {
            boolean there = is != State.NOTHING && !another;
            parts.step(
                    is != State.AS_DECLARED || changed,
                    StepChange.of(
                            Aspect.ACTIVITY,
                            "mounted",
                            there ? Message.of("MountResource.asBefore") : "false",
                            there ? Message.of("Change.asDeclared") : "true"),
                    Operation.of(Messages.text("MountResource.mount", path), mountScript()),
                    there ? Map.of(fact(), State.AS_DECLARED) : mountedThen(facts));
        }
        String summary = mounted == null
                ? Messages.text("MountResource.setEntry", path)
                : mounted ? Messages.text("MountResource.mount", path) : Messages.text("MountResource.unmount", path);
        Work work = AllOrNothing.of(summary, parts.plan(), List.of(FSTAB), undo(is != State.NOTHING));
        boolean covers = is == State.NOTHING && (Boolean.TRUE.equals(mounted) || changed && waitsForBoot());
        if (!covers || !facts.get(hidesFiles())) {
            return work;
        }
        return work.withRisk(
                facts.get(hidesData())
                        ? Message.of("MountResource.hidesData", path)
                        : Message.of("MountResource.hides", path));
    }

    /** Whether only a reviewed plan may take this risk of a step. */
    public static boolean needsReview(Message risk) {
        return risk.is("MountResource.hidesData");
    }

    /** Whether the item only writes the entry, which the next boot then mounts. */
    public boolean waitsForBoot() {
        String[] fields = entry == null ? new String[0] : entry.split(" ", -1);
        return mounted == null
                && fields.length > 3
                && !isOfSystem(path)
                && !List.of(fields[3].split(",")).contains("noauto");
    }

    /** Adds a test mount if the next boot depends on this file system. If the test fails, the entry is not kept. */
    private Work tried(Work entries, Supplier<String> script) {
        if (entries.operations().isEmpty() || !mustMount()) {
            return entries;
        }
        List<Operation> operations = new ArrayList<>(entries.operations());
        operations.add(Operation.of(Messages.text("MountResource.tryMount", path), script.get()));
        return new Work(entries.changes(), operations, entries.predicted());
    }

    /** True if the next boot fails when this file system cannot be mounted. */
    private boolean mustMount() {
        String[] fields = entry == null ? new String[0] : entry.split(" ", -1);
        return fields.length > 3
                && !fields[0].matches("//.*|[^/].*:.*")
                && Stream.of(fields[3].split(","))
                        .noneMatch(option -> OPTIONAL.matcher(option).matches());
    }

    private Map<Fact<?, ?>, Object> mountedThen(Facts facts) {
        Map<Fact<?, ?>, Object> then = new HashMap<>(DirectoryResource.above(path, facts));
        then.putAll(Trees.unsettled(path, facts));
        then.put(fact(), State.AS_DECLARED);
        return then;
    }

    /** The file system decides the content and the attributes of the directory. A remount keeps both. */
    @Override
    public Optional<Replaced> replaced(List<StepChange> changes) {
        return changes.stream()
                .filter(change -> change.aspect() == Aspect.ACTIVITY)
                .filter(change -> !Message.of("MountResource.asBefore").equals(change.from()))
                .findAny()
                .map(any -> new Replaced(path, true, true));
    }

    /** A remount keeps the value of an option that it does not name. */
    @Override
    public Optional<UnreadableFields> unreadableFields() {
        String[] fields = entry == null ? new String[0] : entry.split(" ", -1);
        if (fields.length < 4 || !Boolean.TRUE.equals(mounted)) {
            return Optional.empty();
        }
        UnreadableFields named =
                UnreadableFields.atCreation(Message.of("MountResource.once")).about(fields[0] + " " + fields[2]);
        for (Matcher option = WITH_VALUE.matcher(fields[3]); option.find(); ) {
            named = named.enforcing(option.group(1), true);
        }
        return Optional.of(named);
    }

    /** It does not look into a file system that is mounted, whose server may be gone. */
    private Fact<CommandCheck, Boolean> hidesFiles() {
        return CommandChecks.holds(Messages.text("MountResource.hasFiles", path), hiding() + "suil_hides");
    }

    /** Like {@link #hidesFiles}, but false if the file system has files of its own, or is not meant to keep any. */
    private Fact<CommandCheck, Boolean> hidesData() {
        return CommandChecks.holds(
                Messages.text("MountResource.hasData", path),
                hiding() + "suil_hides && suil_hides_data " + Sh.quote(entry == null ? "" : entry));
    }

    private String hiding() {
        return "path=" + Sh.quote(path) + " field=" + Sh.quote(Mounts.field(path)) + "\n"
                + Bundled.script(MountResource.class, "mount-hides.sh");
    }

    /** True if {@code /etc/fstab} has the entry, perhaps with different whitespace or without trailing zeros. */
    static boolean isListed(String entry, String match, Facts facts) {
        if (entry.isEmpty()) {
            return false;
        }
        String written = lines(match, facts).stream().reduce("", (first, last) -> last);
        return Stream.of("", " 0", " 0 0")
                .anyMatch(zeros -> TextLines.bytesOf(entry).equals(written + zeros));
    }

    /** True if the current entry has a different device or type, which a remount does not change. */
    private boolean isOfAnother(Facts facts) {
        if (entry == null || entry.isEmpty()) {
            return false;
        }
        String[] wanted = entry.split(" ", -1);
        return lines(match(facts), facts).stream()
                .map(line -> line.split(" "))
                .anyMatch(is -> is.length > 2
                        && !(is[0].equals(TextLines.bytesOf(wanted[0])) && is[2].equals(TextLines.bytesOf(wanted[2]))));
    }

    private void unmount(Parts parts, boolean is, boolean force) {
        if (is || force) {
            parts.step(
                    is,
                    StepChange.of(Aspect.ACTIVITY, "mounted", "true", "false"),
                    Operation.of(
                            Messages.text("MountResource.unmount", path),
                            variables() + "while suil_mounted; do umount \"$path\"; done\n"),
                    Map.of(fact(), State.NOTHING));
        }
    }

    private String variables() {
        return "path=" + Sh.quote(path) + "\nfield=" + Sh.quote(Mounts.field(path)) + "\n" + """
                suil_mounted() { cut -d ' ' -f 2 /proc/self/mounts | grep -q -F -x -e "$field"; }
                """;
    }

    /** Mounts or remounts the file system. If a remount fails, the file system is unmounted and mounted again. */
    private String mountScript() {
        String again =
                isOfSystem(path) ? "" : " || { umount \"$path\"; mount \"$path\" || { " + LOST + "; exit 1; }; }";
        return variables() + RELOAD + FolderScripts.MAKE + ABOVE + """
                if suil_mounted; then
                  mount -o remount "$path"%s
                else
                  suil_make "$path"
                  mount "$path"
                fi
                """.formatted(again);
    }

    /** Mounts the file system only for a test. If the host supports it, no other process sees the mount. */
    private String tryScript() {
        return variables() + FolderScripts.MAKE + ABOVE + Bundled.script(MountResource.class, "mount-try.sh");
    }

    /** Like {@link #tryScript}, but in another folder, since the path may be in use. */
    private String tryBesideScript(boolean sameDevice) {
        String[] fields = Objects.requireNonNull(entry).split(" ", -1);
        return "path=" + Sh.quote(path) + " device=" + Sh.quote(Mounts.text(fields[0])) + " type="
                + Sh.quote(fields[2]) + " options=" + Sh.quote(Mounts.text(fields[3])) + " same="
                + (sameDevice ? "yes" : "no") + "\n" + Bundled.script(MountResource.class, "mount-try-beside.sh");
    }

    private String undo(boolean wasMounted) {
        return variables() + RELOAD + (wasMounted ? "suil_mounted || mount \"$path\" || " + LOST + "\n" : "");
    }

    String match() {
        return START + literal(path) + "[[:space:]]";
    }

    /** Also finds the path with a slash at its end, if {@code /etc/fstab} has it in that form. */
    private String match(Facts facts) {
        return lines(START + literal(path) + "/+[[:space:]]", facts).isEmpty()
                ? match()
                : START + literal(path) + "/*[[:space:]]";
    }

    /** The lines of {@code /etc/fstab} that match, with single spaces. */
    static List<String> lines(String match, Facts facts) {
        Bytes fstab = facts.get(FilesSource.content(FSTAB, null)).content();
        Predicate<String> ours = Ere.finding("match", match);
        return new String(fstab == null ? new byte[0] : fstab.toArray(), StandardCharsets.ISO_8859_1)
                .lines()
                .filter(ours)
                .map(line -> line.strip().replaceAll("[ \t]+", " "))
                .toList();
    }

    /** A regular expression for {@code path} as a field of {@code /etc/fstab}. */
    static String literal(String path) {
        return Mounts.field(path).replaceAll("[.\\\\+*?()|\\[\\]{}^$]", "\\\\$0");
    }

    /**
     * The resource that manages an fstab entry.
     *
     * @param entry the whole line; empty to remove the line
     * @param match a regular expression for the current line
     */
    static LineResource fstab(String entry, String match) {
        EditedFile file = new EditedFile(FSTAB, true, Validators.NONE, false);
        boolean none = entry.isEmpty();
        return new LineResource(file, none ? null : entry, match, Anchor.END, none);
    }
}
