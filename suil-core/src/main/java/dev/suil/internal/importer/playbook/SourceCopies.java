package dev.suil.internal.importer.playbook;

import dev.suil.data.Origin;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.support.data.Glob;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Names;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the templates and files that one task names, and copies them into its module. */
final class SourceCopies {

    static final String TEMPLATES = "templates";
    static final String FILES = "files";

    private static final Pattern INCLUDE = Pattern.compile(
            "\\{%[-+]?\\s*(?:include|import|from|extends)\\s+(?:(" + Expressions.STRING + ")(?=\\s*[-a-z%]))?");
    private static final Pattern LOOKUP = Pattern.compile(
            "(?s)lookup\\(\\s*['\"](?:ansible\\.builtin\\.)?(file|template)['\"]\\s*,\\s*([^,()]*?)\\s*\\)");

    /** The templates so far, with those that they include. */
    final List<CompiledTexts.Parsed> templates = new ArrayList<>();

    /** The empty folders in a copied one, which Git would not keep. */
    final List<String> emptyFolders = new ArrayList<>();

    private final AnsibleTask task;
    private final TaskScope scope;
    private final DraftModule module;
    private final ProjectFiles files;
    private final Set<String> seen = new HashSet<>();

    SourceCopies(AnsibleTask task, TaskScope scope, DraftModule module) {
        this.task = task;
        this.scope = scope;
        this.module = module;
        this.files = scope.files();
    }

    /** The files that a name stands for, by the value of the name. */
    Map<String, Path> find(String kind, String name) {
        Map<String, Path> found = new LinkedHashMap<>();
        for (String one : Samples.texts(scope.localPath(name), scope)) {
            GapException.throwIf(
                    scope.localPath(name).equals(name)
                            && one.matches("[/~].*")
                            && (Expressions.isComputed(name) || !files.isInside(one)),
                    Messages.text("SourceCopies.absolute"));
            files.find(scope.searchPath(kind, task), one, task.place()).ifPresent(file -> found.put(one, file));
        }
        GapException.throwIf(
                found.isEmpty() && !Expressions.isComputed(scope.localPath(name)),
                Messages.text("SourceCopies.missing", name));
        return found;
    }

    /** The names of the files that match patterns; empty if a pattern is computed. */
    Optional<List<String>> matching(List<Object> patterns) {
        List<String> names = new ArrayList<>();
        for (Object written : patterns) {
            String pattern = scope.localPath(Plain.text(written))
                    .replace(scope.folders().get(0) + "/", "")
                    .replaceFirst("^(\\.\\.?/)?(?=files/|templates/)", "");
            String folder = pattern.substring(0, pattern.lastIndexOf('/') + 1);
            if (pattern.matches(".*[{\\[].*") || folder.matches("/.*|.*[*?].*")) {
                return Optional.empty();
            }
            Glob glob = Glob.of(pattern.substring(folder.length()));
            Path found = files.find(scope.searchPath(FILES, task), folder + (folder.isEmpty() ? "." : ""), task.place())
                    .orElse(null);
            (found == null
                            ? Stream.<Path>of()
                            : files.below(found).stream()
                                    .filter(file ->
                                            ProjectFiles.folder(file).equals(found) && Files.isRegularFile(file)))
                    .map(ProjectFiles::name)
                    .filter(name ->
                            glob.matches(name) && name.startsWith(".") == pattern.startsWith(".", folder.length()))
                    .forEach(name -> names.add(Expressions.escaped(
                            folder.replaceFirst("^" + (task.module().equals("template") ? TEMPLATES : FILES) + "/", "")
                                    + name)));
        }
        return Optional.<List<String>>of(names).filter(all -> !all.isEmpty());
    }

    /** Copies a template, a file or a folder. Returns its name in the module. */
    String copy(String kind, String name) {
        return copy(kind, name, find(kind, name));
    }

    /** Whether a template is not UTF-8, and has nothing to render. */
    boolean isOnlyBytes(String name) {
        Collection<Path> found = find(TEMPLATES, name).values();
        return !Expressions.isComputed(name)
                && found.stream()
                        .map(files::text)
                        .allMatch(text ->
                                text.contains("\uFFFD") && !text.contains("\r") && !Expressions.isComputed(text));
    }

    String copyAsFile(String template) {
        return copy(FILES, template, find(TEMPLATES, template));
    }

    private String copy(String kind, String name, Map<String, Path> found) {
        String path = scope.localPath(name);
        String prefix = Stream.concat(
                        scope.folders().stream().map(folder -> Pattern.quote(folder + "/")), Stream.of("(\\.\\.?/)+"))
                .collect(Collectors.joining("|", "^(", ")?(\\.\\./)*((templates|files)/)?"));
        int cut = path.length() - path.replaceFirst(prefix, "").length();
        found.forEach((one, file) -> {
            GapException.throwIf(!Names.isFilePath(one.substring(cut)), Messages.text("SourceCopies.path", one, kind));
            for (Path entry : files.below(file)) {
                String own = one.substring(cut) + (entry.equals(file) ? "" : "/" + file.relativize(entry));
                GapException.throwIf(
                        !entry.equals(file) && Files.isSymbolicLink(entry),
                        Messages.text("SourceCopies.link", files.shown(entry)));
                if (entry.equals(file) || Files.isRegularFile(entry)) {
                    add(kind, own, entry);
                } else {
                    emptyFolders.add(file.relativize(entry).toString());
                }
            }
        });
        if (Expressions.isComputed(path)) {
            // Other data can name another file.
            module.copyRest(scope.folders().get(0), kind);
            module.files.forEach((own, file) ->
                    module.keepVariables(own.startsWith(TEMPLATES) && found.isEmpty() ? files.text(file) : "", scope));
        }
        return path.substring(cut);
    }

    private void add(String kind, String name, Path file) {
        GapException.throwIf(files.isEncrypted(file), Messages.text("SourceCopies.vault", files.shown(file)));
        GapException.throwIf(
                !module.files.computeIfAbsent(kind + "/" + name, any -> file).equals(file),
                Messages.text("SourceCopies.taken", name));
        if (!kind.equals(TEMPLATES) || !seen.add(name)) {
            return;
        }
        String text = files.text(file);
        try {
            AnsibleFacts.requireOwnNames(text);
            CompiledTexts.Parsed parsed = scope.texts().parse(text, true);
            templates.add(parsed);
            new VariableResolver(scope, List.of()).reads(parsed, ModuleScope.RESERVED);
        } catch (GapException e) {
            module.keepVariables(
                    Expressions.TAG
                            .matcher(text)
                            .results()
                            .map(MatchResult::group)
                            .toList()
                            .toString(),
                    scope);
            throw new GapException(files.shown(file) + ": " + e.reason());
        }
        for (MatchResult include : INCLUDE.matcher(text).results().toList()) {
            GapException.throwIf(
                    include.group(1) == null, Messages.text("SourceCopies.computedInclude", files.shown(file)));
            String other = include.group(1).substring(1, include.group(1).length() - 1);
            files.find(
                            Plain.concat(scope.searchPath(TEMPLATES, task), List.of(ProjectFiles.folder(file))),
                            other,
                            Origin.file(files.shown(file)))
                    .filter(any -> Names.isFilePath(other))
                    .ifPresent(found -> add(TEMPLATES, other, found));
        }
    }

    /** Turns a value that is the content of a file or template into an {@code include}. */
    Object withoutLookups(Object value) {
        Matcher lookup = LOOKUP.matcher(Expressions.whole(value).orElse(""));
        if (!lookup.matches()) {
            return value;
        }
        String argument = lookup.group(2);
        String name = argument.matches(Expressions.STRING)
                ? argument.substring(1, argument.length() - 1)
                : Expressions.printed(argument);
        Map<String, Path> found = find(lookup.group(1) + "s", name);
        // An include ends without the last line break. Ansible drops all white space there for a file, and none for a
        // template.
        String plain = lookup.group(1).equals("file")
                ? "(?s)(?!.*(\\{[{%#]|\r)).*\\S\n?"
                : "(?s)(?!\\[\\s*[\"'\\[{]|\\{\\s*[\"']|#jinja2).*[^\n](?<![%#]})\n";
        if (found.isEmpty()
                || !found.values().stream().allMatch(file -> files.text(file).matches(plain))) {
            return value;
        }
        return "{% include " + Expressions.moved(Expressions.of(copy(TEMPLATES, name, found))) + " %}"
                + (lookup.group(1).equals("file") ? "" : "\n");
    }
}
