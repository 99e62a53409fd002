package dev.suil.ssh.internal.engine.recover;

import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.source.ArchiveRemoval;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Resource;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Completes the changes that roll back with those that cannot stay without them, so that the result is a state that existed. */
final class RollbackScope {

    private static final Pattern UNIT_FILE =
            Pattern.compile("/(?:etc|lib|usr/lib|usr/local/lib)/systemd/system/([^/]+\\.\\w+)");

    private final Journal journal;
    private final Set<Integer> selected = new HashSet<>();
    private final Set<String> paths = new HashSet<>();
    private final Set<String> folders = new HashSet<>();

    /** The folders in which an archive rolls back. The other archives there can stay. */
    private final Set<String> shared = new HashSet<>();

    /** The paths that this apply has created, and that go away again. */
    private final Set<String> removed = new HashSet<>();

    /** The units whose files are among them. */
    private final Set<String> units = new LinkedHashSet<>();

    /** The modules that lose a new service. */
    private final Set<String> modules = new HashSet<>();

    /** @param halted the new services that are stopped to make room for a pruned one */
    RollbackScope(Journal journal, List<JournalEntry> entries, Set<String> halted) {
        this.journal = journal;
        journal.entries()
                .filter(entry -> entry.footprint().claims().stream().anyMatch(claim -> halted.contains(claim.name())))
                .forEach(entry -> modules.add(entry.module()));
        List<JournalEntry> more = entries;
        while (!more.isEmpty()) {
            more.forEach(this::select);
            more = journal.restorable().stream()
                    .filter(entry -> !selected.contains(entry.number())
                            && entry.isDone()
                            && !Blame.endsAccess(entry)
                            && cannotStay(entry))
                    .toList();
        }
    }

    List<JournalEntry> entries() {
        return journal.entries()
                .filter(entry -> selected.contains(entry.number()))
                .toList();
    }

    /** The services that lose their unit file, by their names in handlers. */
    Stream<String> removedServices() {
        return units.stream().map(unit -> unit.replaceFirst("\\.service$", ""));
    }

    private void select(JournalEntry entry) {
        selected.add(entry.number());
        filesBesideScript(entry).map(Claim::name).forEach(paths::add);
        for (Claim claim : Undo.files(entry.footprint())) {
            String path = claim.name();
            (sharesFolder(entry) ? shared : paths).add(path);
            if (claim.backup() == Backup.TREE || entry.removal().isPresent()) {
                folders.add(path + "/");
            }
            if (entry.ledger().creates(path)) {
                removed.add(path);
                unit(path).ifPresent(units::add);
                if (unit(path).isPresent() && !entry.resource().notifies().isEmpty()) {
                    modules.add(entry.module());
                }
            }
        }
    }

    /** A file or a filled folder is restored whole, with suil's other changes to it, and a pruned file needs its place. */
    private boolean cannotStay(JournalEntry entry) {
        Resource resource =
                BuiltInResource.innermost(entry.resource().declared().resource());
        return resource instanceof LinkResource link && losesTarget(link)
                || filesBesideScript(entry).anyMatch(claim -> claim.isPart() && paths.contains(claim.name()))
                || Blame.paths(entry).stream()
                        .anyMatch(path -> paths.contains(path)
                                || shared.contains(path) && !sharesFolder(entry)
                                || folders.stream().anyMatch(path::startsWith)
                                || isOrphanedJob(entry, path));
    }

    private static boolean sharesFolder(JournalEntry entry) {
        return entry.removal()
                        .filter(removal -> removal.removable() instanceof ArchiveRemoval)
                        .isPresent()
                || entry.footprint().claims().stream()
                        .anyMatch(claim -> claim.removal().kind().equals(ArchiveRemoval.KIND));
    }

    /** The saved files of a change whose other part a script restores, such as a kernel setting. */
    private static Stream<Claim> filesBesideScript(JournalEntry entry) {
        return Undo.isScripted(entry.footprint())
                ? entry.footprint().claims().stream().filter(claim -> claim.backup() == Backup.PATH)
                : Stream.empty();
    }

    private boolean losesTarget(LinkResource link) {
        @Nullable String target = link.target();
        if (target == null) {
            return false;
        }
        Deque<String> names = new ArrayDeque<>();
        for (String name : (target.startsWith("/") ? target : link.path() + "/../" + target).split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        String resolved = "/" + String.join("/", names) + "/";
        return removed.stream().anyMatch(path -> resolved.startsWith(path + "/"));
    }

    /** A cron job or a new unit that names a removed file or unit, or a new job beside a rejected new service. */
    private boolean isOrphanedJob(JournalEntry entry, String path) {
        Optional<String> unit = unit(path).filter(any -> entry.ledger().creates(path));
        if (unit.isEmpty() && !path.startsWith("/etc/cron.")) {
            return false;
        } else if (modules.contains(entry.module())
                && entry.ledger().creates(path)
                && (unit.isEmpty() || path.endsWith(".timer"))) {
            return true;
        }
        String text = entry.resource().changes().stream()
                .map(one -> one.view() instanceof WholeContent content
                        ? new String(content.to(), StandardCharsets.UTF_8)
                        : "")
                .collect(Collectors.joining("\n"))
                .replaceAll("(?m)^(#|Description=|After=|Before=|Wants=).*", "");
        return unit.filter(name -> units.contains(name.replaceFirst("\\.(timer|socket|path)$", ".service")))
                        .isPresent()
                || Stream.concat(removed.stream(), units.stream())
                        .anyMatch(name -> Pattern.compile("(?<![\\w./-])" + Pattern.quote(name) + "(?![\\w.-])")
                                .matcher(text)
                                .find());
    }

    private static Optional<String> unit(String path) {
        Matcher file = UNIT_FILE.matcher(path);
        return file.matches() ? Optional.of(file.group(1)) : Optional.empty();
    }
}
