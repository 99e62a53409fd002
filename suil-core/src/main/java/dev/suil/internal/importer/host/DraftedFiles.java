package dev.suil.internal.importer.host;

import dev.suil.internal.importer.host.FoundSecrets.Part;
import dev.suil.internal.importer.host.HostReport.Entry;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.Utf8;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.resource.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Drafts resources, including content, for files and links that were created or changed by hand. */
final class DraftedFiles {

    /** Standard system folders that belong to no package. */
    private static final String STANDARD =
            "/usr/local(/(bin|sbin|etc|lib|share|share/ca-certificates))?|/usr/share/keyrings|/etc(/opt)?|/root";

    private static final String KEYRING = "(/etc/apt/(keyrings|trusted[.]gpg[.]d)|/usr/share/keyrings)/.*";

    /** Private files that say who has access. They stay readable, so that a team can review their changes. */
    private static final String REVIEWED =
            "/etc/(sudoers(\\.d/.*)?|doas\\.(conf|d/.*))|.*/(authorized_keys2?|pg_hba\\.conf)";

    /** Other files are searched only for known secrets of at least this length. */
    private static final int LEAST_SECRET = 6;

    private final HostReport report;
    private final ModuleDraft draft;
    private final DraftedHandlers handlers;
    private final Set<String> changed;
    private final Map<String, Entry> folders = new HashMap<>();
    private final Map<String, Entry> byHand = new LinkedHashMap<>();
    /** The folders that the draft declares. */
    private final Set<String> declared = new HashSet<>();

    DraftedFiles(HostReport report, DpkgRuns runs, ModuleDraft draft) {
        this.report = report;
        this.draft = draft;
        this.handlers = new DraftedHandlers(report, draft);
        this.changed = report.column("changed");
        Set<String> named = report.column("named");
        Set<String> original = report.column("original");
        report.oddNames().forEach(name -> draft.leaveOut(Messages.text("DraftedFiles.unusualNames"), name));
        report.entries().stream().sorted(Comparator.comparing(Entry::path)).forEach(entry -> {
            String path = entry.path();
            if (entry.type() == 'd') {
                folders.put(path, entry);
            } else if (entry.type() == '-' || changed.contains(path)) {
                byHand.put(path, entry);
            } else if (ProgramFiles.kind(path).isPresent()) {
                draft.leaveOutUsual(ProgramFiles.kind(path).get(), path);
            } else if (runs.wrote(entry, named.contains(path))) {
                if (entry.type() == 'f' && !named.contains(path) && !original.contains(path)) {
                    draft.leaveOutUsual(Messages.text("DraftedFiles.writtenByPackages"), path);
                }
            } else if (!original.contains(path)) {
                byHand.put(path, entry);
            }
        });
        // All secrets must be known before the first file is written, because another file may have them too.
        byHand.values().forEach(this::findSecrets);
    }

    private void findSecrets(Entry entry) {
        text(entry)
                .ifPresent(text -> FoundSecrets.parts(entry.path(), text)
                        .forEach(part ->
                                draft.know(secretName(entry, part.name()), text.substring(part.from(), part.to()))));
        if (entry.name().equals(".pgpass")) {
            text(entry).stream()
                    .flatMap(String::lines)
                    .filter(line -> line.contains(":"))
                    .forEach(line -> draft.know(line.replaceFirst(":[^:]*$", ""), line.replaceFirst(".*:", "")));
        }
    }

    private static String secretName(Entry entry, String setting) {
        String file =
                entry.name().replaceFirst("^[.]", "").replaceFirst("[.](conf|cnf|cfg|ini|env|ya?ml|json|service)$", "");
        return file + "_" + (setting.isEmpty() ? "secret" : setting);
    }

    /** The content of a file as a string; empty if it is missing or not text. */
    Optional<String> text(Entry entry) {
        Bytes content = report.contents().get(entry.path());
        return content == null ? Optional.empty() : Utf8.text(content.toArray()).filter(text -> text.indexOf('\0') < 0);
    }

    /** The content of the entry at {@code path}, if it is text and not drafted yet. */
    Optional<String> text(String path) {
        return Optional.ofNullable(byHand.get(path)).flatMap(this::text);
    }

    /** Removes the entry at {@code path} from this list, and returns its content if it is text. */
    Optional<String> take(String path) {
        Entry entry = byHand.remove(path);
        return entry == null ? Optional.empty() : text(entry);
    }

    /** The entries that are not drafted yet. */
    Stream<Entry> rest() {
        return List.copyOf(byHand.values()).stream();
    }

    /** Forgets an entry that another resource describes. */
    void skip(Entry entry) {
        byHand.remove(entry.path());
    }

    /** Drafts the entries for which {@code which} is true, with the folders that they need. */
    void draft(String group, Predicate<Entry> which) {
        rest().filter(which).forEach(entry -> draft(group, entry));
    }

    /** Drafts the configuration of each running service as a group. */
    void draftByService() {
        Map<String, List<Entry>> services = new TreeMap<>();
        rest().filter(entry -> !entry.path().contains("/systemd/"))
                .forEach(entry -> handlers.of(entry)
                        .filter(handler -> handler.matches("(reload|restart) .*"))
                        .map(handler -> handler.substring(handler.indexOf(' ') + 1))
                        .ifPresent(service -> services.computeIfAbsent(service, name -> new ArrayList<>())
                                .add(entry)));
        services.forEach((service, entries) -> entries.forEach(entry -> draft(service, entry)));
    }

    private void draft(String group, Entry entry) {
        byHand.remove(entry.path());
        Map<String, Object> item = new LinkedHashMap<>();
        String path = ModuleDraft.literal(entry.path());
        if (!Stream.of(entry.path(), entry.target(), entry.owner(), entry.group())
                .allMatch(ModuleDraft::isLiteral)) {
            draft.leaveOut(Messages.text("DraftedFiles.unusualNames"), entry.path());
            return;
        } else if (entry.type() == '-') {
            item.put("file", path);
            item.put("absent", true);
        } else if (entry.type() == 'l') {
            item.put("link", path);
            item.put("target", ModuleDraft.literal(entry.target()));
            if (changed.contains(entry.path())) {
                item.put("force", true);
            }
        } else {
            item.put("file", path);
            Optional<String> problem = content(entry, item);
            if (problem.isPresent()) {
                draft.leaveOut(problem.get(), entry.path());
                return;
            }
            attributes(item, entry, "644");
        }
        Optional<String> handler = handlers.of(entry);
        for (Entry folder : newFolders(entry)) {
            Map<String, Object> above = new LinkedHashMap<>();
            above.put("directory", ModuleDraft.literal(folder.path()));
            attributes(above, folder, "755");
            add(group, above, handler);
        }
        add(group, item, handler);
    }

    private void add(String group, Map<String, Object> item, Optional<String> handler) {
        handler.ifPresent(name -> item.put("notify", name));
        draft.add(group, item);
    }

    /** The parent folders of an entry that a fresh host does not have and that no earlier item declares. */
    private List<Entry> newFolders(Entry entry) {
        List<Entry> missing = new ArrayList<>();
        for (int slash = entry.path().indexOf('/', 1);
                slash > 0;
                slash = entry.path().indexOf('/', slash + 1)) {
            Entry folder = folders.get(entry.path().substring(0, slash));
            if (folder != null && !folder.path().matches(STANDARD) && declared.add(folder.path())) {
                missing.add(folder);
            }
        }
        return missing;
    }

    private static void attributes(Map<String, Object> item, Entry entry, String usual) {
        if (!entry.owner().equals("root")) {
            item.put("owner", ModuleDraft.literal(entry.owner()));
        }
        if (!entry.group().equals("root")) {
            item.put("group", ModuleDraft.literal(entry.group()));
        }
        boolean secret =
                item.values().stream().anyMatch(value -> value.toString().contains("{{ secrets."));
        if (!entry.mode().equals(usual) || secret || item.containsKey("template")) {
            item.put("mode", "0".repeat(Math.max(0, 4 - entry.mode().length())) + entry.mode());
        }
    }

    /** Adds the content to {@code item}. Returns the reason if that fails, otherwise empty. */
    private Optional<String> content(Entry entry, Map<String, Object> item) {
        String path = entry.path();
        Bytes content = report.contents().get(path);
        if (content == null) {
            return Optional.of(ProgramFiles.kind(path).orElse(Messages.text("DraftedFiles.tooLarge")));
        } else if (content.size() == 0) {
            return Optional.empty();
        }
        Optional<String> decoded = text(entry);
        boolean othersCanRead = (Integer.parseInt(entry.mode(), 8) & 04) != 0;
        if (decoded.isEmpty()) {
            if (!path.matches(KEYRING) || !othersCanRead) {
                return Optional.of(Messages.text("DraftedFiles.notText"));
            }
            item.put("source", draft.file("files", path, content, false));
            return Optional.empty();
        }
        String text = decoded.get();
        List<Part> parts = secrets(path, text);
        if (FoundSecrets.isWhole(path, text)
                || isPrivate(entry) && !path.matches(REVIEWED)
                || !parts.isEmpty() && !ModuleDraft.literal(text).equals(text)) {
            Optional<String> secret = draft.secret(entry.name(), text);
            secret.ifPresent(expression -> item.put("content", expression));
            if (UnitFiles.isShownToAll(path) && !othersCanRead && parts.isEmpty()) {
                draft.privateUnit(path);
            }
            return secret.isPresent() ? Optional.empty() : Optional.of(ModuleDraft.SECRETS);
        } else if (parts.isEmpty()) {
            item.put("source", draft.file("files", path, content, isPrivate(entry)));
            return Optional.empty();
        } else if (!draft.hasRecipients()) {
            return Optional.of(ModuleDraft.SECRETS);
        }
        String template = FoundSecrets.replace(
                text,
                parts,
                part -> draft.secret(secretName(entry, part.name()), text.substring(part.from(), part.to()))
                        .orElseThrow());
        item.put("template", draft.file("templates", path, Bytes.of(template), isPrivate(entry)));
        return Optional.empty();
    }

    private boolean isPrivate(Entry entry) {
        return (Integer.parseInt(entry.mode(), 8) & 04) == 0
                || Stream.iterate(Check.parent(entry.path()), path -> !path.equals("/"), Check::parent)
                        .anyMatch(path -> folders.containsKey(path)
                                && (Integer.parseInt(folders.get(path).mode(), 8) & 01) == 0);
    }

    /** The secrets in a string, including those that were only recognized in another file. */
    private List<Part> secrets(String path, String text) {
        List<Part> parts = new ArrayList<>(FoundSecrets.parts(path, text));
        for (String secret : draft.secretValues()) {
            if (secret.length() >= LEAST_SECRET) {
                for (int at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + secret.length())) {
                    parts.add(new Part(at, at + secret.length(), ""));
                }
            }
        }
        return FoundSecrets.united(parts);
    }
}
