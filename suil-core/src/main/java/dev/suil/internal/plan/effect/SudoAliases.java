package dev.suil.internal.plan.effect;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DueChange;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.lines.DropIns;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Fact;
import dev.suil.resource.ResourceType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds aliases that the changes define twice. sudo takes the first, and {@code visudo} checks only one file. */
final class SudoAliases<E extends Exception> {

    private static final String MAIN = "/etc/sudoers";

    private static final Pattern INCLUDE =
            Pattern.compile("(?m)^(?:#|[ \\t]*@)include(dir)?[ \\t]+(?:\"([^\"]+)\"|((?:\\\\ |\\S)+))");

    private final Outlook<E> outlook;
    private final Set<String> visited = new HashSet<>();

    /** The files that define each alias after the apply, once for each definition. */
    private final Map<String, List<String>> defining = new TreeMap<>();

    /** The aliases that get another definition, or whose file is newly included, each with that file. */
    private final Map<String, String> edited = new HashMap<>();

    private SudoAliases(Outlook<E> outlook) {
        this.outlook = outlook;
    }

    static <E extends Exception> List<Flaw> in(Outlook<E> outlook) throws E {
        if (!mayDefine(outlook.changes())) {
            return List.of();
        }
        SudoAliases<E> aliases = new SudoAliases<>(outlook);
        outlook.now(List.of(content(MAIN), children(MAIN + ".d")));
        aliases.visit(MAIN, false);
        if (!aliases.afterApply(MAIN, outlook.now(List.of()).get(content(MAIN))).exists()) {
            // The package brings a main file that includes this folder.
            for (String file : aliases.filesIn(MAIN + ".d")) {
                aliases.visit(file, false);
            }
        }
        List<Flaw> flaws = new ArrayList<>();
        aliases.defining.forEach((alias, files) -> {
            String file = aliases.edited.get(alias);
            if (files.size() > 1 && file != null) {
                flaws.add(outlook.flaw(
                        aliases.writer(file),
                        Messages.text("SudoAliases.twice", alias, String.join(" and ", files)),
                        alias.replaceFirst(".* ", "")));
            }
        });
        return flaws;
    }

    /** The last item that changes {@code file}, or else the last that changes a file of sudo, and so may include it. */
    private Desired.Item writer(String file) {
        return Stream.<Predicate<String>>of(file::equals, visited::contains, any -> true)
                .flatMap(wanted -> outlook.changes().stream()
                        .filter(change -> written(change).anyMatch(wanted))
                        .reduce((first, last) -> last)
                        .stream())
                .findFirst()
                .orElseThrow()
                .item();
    }

    /** Reads only the last version of each file: thousands of lines can edit one. */
    private static boolean mayDefine(List<DueChange> changes) {
        Map<String, FileState> last = new TreeMap<>();
        changes.forEach(change -> last.putAll(Outlook.written(change)));
        return last.entrySet().stream().anyMatch(file -> {
            String text = text(file.getValue());
            return text.contains("_Alias") && !DropIns.aliases(text).isEmpty()
                    || file.getKey().startsWith(MAIN) && INCLUDE.matcher(text).find();
        });
    }

    private static Stream<String> written(DueChange change) {
        return Outlook.written(change).keySet().stream();
    }

    private void visit(String path, boolean newlyIncluded) throws E {
        if (!visited.add(path)) {
            return;
        }
        FileState is = outlook.now(List.of(content(path))).get(content(path));
        FileState then = afterApply(path, is);
        Optional<String> target = then.linkTarget().flatMap(name -> resolved(path, name));
        if (target.isPresent()) {
            visit(target.get(), newlyIncluded || !is.linkTarget().equals(then.linkTarget()));
            return;
        }
        List<String> earlier = DropIns.aliases(text(is));
        List<String> later = DropIns.aliases(text(then));
        for (String alias : later) {
            defining.computeIfAbsent(alias, any -> new ArrayList<>()).add(path);
            if (newlyIncluded || Collections.frequency(later, alias) > Collections.frequency(earlier, alias)) {
                edited.put(alias, path);
            }
        }
        for (Matcher include = INCLUDE.matcher(text(then)); include.find(); ) {
            String name = include.group(2) != null
                    ? include.group(2)
                    : include.group(3).replace("\\ ", " ");
            boolean isNew = newlyIncluded || is.isFile() && !text(is).contains(include.group());
            for (String named : resolved(path, name).stream().toList()) {
                for (String file : include.group(1) == null ? List.of(named) : filesIn(named)) {
                    visit(file, isNew);
                }
            }
        }
    }

    /** sudo skips names that have a dot or end in a tilde. */
    private List<String> filesIn(String folder) throws E {
        List<String> files = Stream.concat(
                        outlook.now(List.of(children(folder))).get(children(folder)).paths().stream(),
                        outlook.changes().stream().flatMap(SudoAliases::written))
                .filter(path -> path.matches(Pattern.quote(folder) + "/[^/.]*[^/.~]"))
                .distinct()
                .sorted()
                .toList();
        outlook.now(files.stream().map(SudoAliases::content).toList());
        return files;
    }

    private FileState afterApply(String path, FileState is) {
        return outlook.afterApply(path).orElse(is);
    }

    private static Optional<String> resolved(String from, String name) {
        try {
            return Optional.of(Check.path(name.startsWith("/") ? name : Check.parent(from) + "/" + name));
        } catch (ResourceType.BadResource e) {
            return Optional.empty();
        }
    }

    private static String text(FileState file) {
        return file.bytes()
                .map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8))
                .orElse("");
    }

    private static Fact<FileKey, FileState> content(String path) {
        return FilesSource.content(path, null);
    }

    private static Fact<Trees.Key, Trees.Entries> children(String folder) {
        return new Fact<>(Trees.INSTANCE, Trees.Key.children(folder));
    }
}
