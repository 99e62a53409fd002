package dev.suil.internal.module;

import dev.suil.data.Origin;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.eval.JoinedLine;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.workspace.Names;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.ResourceType.BadResource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The templates and files of a module, for one declaration. If a file is missing, {@link BadResource} is thrown. */
public record ModuleContent(ModuleFolder folder, Templates templates, Variables variables) implements ModuleFiles {

    /** The folder of the scripts that every module can include. */
    private static final String SHARED = "templates/suil/";

    /** The shared scripts that define functions for the users' modules. They are sent without their headers. */
    private static final Map<String, Supplier<String>> FUNCTIONS = Map.of(
            "admit.nft",
            () -> Bundled.text(ModuleContent.class, "admit.nft"),
            "wrote.sh",
            () -> Bundled.script(ModuleContent.class, "wrote.sh"),
            "service-checks.sh",
            () -> Bundled.script(ModuleContent.class, "service-checks.sh"),
            "restore-options.sh",
            () -> Bundled.script(ModuleContent.class, "restore-options.sh"));

    /** The shared scripts that several ready modules run. They are sent whole. */
    private static final List<String> CHECKS = List.of(
            "sshd-settings.sh",
            "key-matches.sh",
            "lost-options.sh",
            "secret-options.sh",
            "certificate-dates.sh",
            "refuse.sh");
    /** A comment that needs no quoting. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^# [\\w ,.:;()/-]{12,}");

    /** Compiles the strings, expressions and templates of a module. */
    public static Templates templates(ModuleFolder folder) {
        return new Templates(folder.shown() + "/templates", file -> {
            try {
                String name = file.substring(folder.shown().length() + 1);
                if (name.startsWith(SHARED) && !folder.files().isFile(name)) {
                    return shared(folder, name.substring(SHARED.length()));
                }
                int slash = name.indexOf('/');
                folder.files().need(name);
                return folder.read(slash < 0 ? "." : name.substring(0, slash), name.substring(slash + 1))
                        .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    /** Renders a template for {@code suil render}. */
    public ModuleTemplates.Rendering rendering(String use, String name) {
        String text = template(name);
        return new ModuleTemplates.Rendering(
                use,
                text,
                variables.joinedLines().stream()
                        .filter(line -> line.isIn(text))
                        .map(JoinedLine::problem)
                        .toList());
    }

    private static Optional<String> shared(ModuleFolder folder, String name) throws IOException {
        Supplier<String> functions = FUNCTIONS.get(name);
        if (functions != null) {
            return Optional.of(name.equals("wrote.sh") ? wrote(folder) : functions.get());
        }
        return CHECKS.contains(name) ? Optional.of(Bundled.text(ModuleContent.class, name)) : Optional.empty();
    }

    private static String wrote(ModuleFolder folder) throws IOException {
        Set<String> comments = new LinkedHashSet<>();
        for (String name : folder.names("templates")) {
            if (!name.matches(".*[.](sh|py)")) {
                byte[] template = folder.read("templates", name).orElse(new byte[0]);
                COMMENT.matcher(new String(template, StandardCharsets.UTF_8))
                        .results()
                        .forEach(comment -> comments.add(comment.group().strip()));
            }
        }
        return "suil_wrote_module=" + folder.name() + " suil_wrote_comments=\"" + String.join("|", comments) + "\"\n"
                + Bundled.script(ModuleContent.class, "wrote.sh");
    }

    /** Returns {@code text} without the scripts that every module can include. */
    public static String withoutIncludes(String text) {
        if (text.indexOf('\n') < 0) {
            return text;
        }
        String rest = text;
        for (Supplier<String> functions : FUNCTIONS.values()) {
            rest = rest.replace(functions.get(), "");
        }
        return rest;
    }

    /** Warnings about templates that are too large. */
    public static List<Problem> warnings(ModuleFolder folder) {
        List<Problem> found = new ArrayList<>();
        try {
            for (String name : folder.names("templates")) {
                unusableTemplate(folder, name)
                        .ifPresent(problem -> found.add(problem.withPlace(folder.place("templates/" + name))));
            }

        } catch (IOException e) {
            // Loading the module has read the same files, and reports the error.
        }
        return found;
    }

    @Override
    public byte[] moduleFile(String name) {
        return read("files", name);
    }

    @Override
    public Bytes moduleBytes(String name) {
        return content("files", name);
    }

    @Override
    public boolean isExecutable(String name) {
        record("files", name);
        return folder.files().entry("files/" + name).executable();
    }

    @Override
    public Optional<String> linkTarget(String name) {
        record("files", name);
        return Optional.ofNullable(folder.files().entry("files/" + name).link());
    }

    @Override
    public List<String> moduleFolders(String name) {
        record("files", name);
        try {
            return Names.isFilePath(name) ? folder.folders("files/" + name) : List.of();
        } catch (IOException e) {
            throw new BadResource(Messages.text("ModuleContent.unreadableFiles"));
        }
    }

    @Override
    public List<String> moduleFiles(String name) {
        record("files", name);
        if (!Names.isFilePath(name)) {
            throw new BadResource(Messages.text("ModuleContent.invalidFolderName", shown(name)));
        }
        try {
            requireFetched(Stream.concat(Stream.of(""), moduleFolders(name).stream())
                    .map(below -> FileTree.join("files/" + name, below)));
            // Listings leave out .git, unless they start inside it.
            List<String> files = ("/" + name + "/").contains("/.git/")
                    ? folder.names("files/" + name)
                    : folder.names("files").stream()
                            .filter(file -> file.startsWith(name + "/"))
                            .map(file -> file.substring(name.length() + 1))
                            .toList();
            if (files.isEmpty()) {
                throw new BadResource(Messages.text("ModuleContent.noSuchFolder", shown(name)));
            }
            return files;
        } catch (IOException e) {
            throw new BadResource(Messages.text("ModuleContent.unreadableFiles"));
        }
    }

    @Override
    public String template(String name) {
        byte[] bytes = read("templates", name);
        try {
            TextFiles.exact(bytes);
            CharSequence text = templates.file(name).print(variables);
            RecordedReads reads = variables.reads();
            return reads == null ? text.toString() : reads.rendered(text);
        } catch (TextFiles.NotUtf8Exception e) {
            throw new BadResource(Messages.text("ModuleContent.templateNotUtf8", shown(name), e.getMessage()));
        } catch (TemplateException e) {
            throw new BadResource(e.problem().message(), List.of(e.problem()));
        }
    }

    @Override
    public Path location(String name) {
        record("", name);
        requireFetched(Stream.of(name).filter(Names::isFilePath));
        try {
            if (!name.isEmpty() && folder.content(".", name).isEmpty()) {
                Problem missing = ItemProblem.at(null, Messages.text("ModuleContent.noSuchFile", shown(name)))
                        .withHint(Suggest.hint(name, folder.code()));
                throw new BadResource(missing.message(), List.of(missing));
            }
            return folder.files()
                    .location(name)
                    .orElseThrow(() -> new NoSuchFileException(name))
                    .toAbsolutePath();
        } catch (IOException e) {
            throw new BadResource(Messages.text("ModuleContent.cannotRead", folder.shown(), name));
        }
    }

    private void requireFetched(Stream<String> paths) {
        List<Problem> problems =
                paths.flatMap(path -> folder.notFetched(path).stream()).toList();
        if (!problems.isEmpty()) {
            throw new BadResource(problems.get(0).message(), problems);
        }
    }

    private byte[] read(String kind, String name) {
        try {
            return content(kind, name).toArray();
        } catch (UncheckedIOException e) {
            throw new BadResource(unreadable(kind, name, e.getCause()));
        }
    }

    private static String unreadable(String kind, String name, @Nullable IOException cause) {
        return cause instanceof FileSystemException file && file.getReason() != null
                ? kind + "/" + name + ": " + file.getReason()
                : Messages.text("ModuleContent.cannotRead", kind, name);
    }

    private void record(String kind, String name) {
        RecordedReads reads = variables.reads();
        if (reads != null
                && (kind.isEmpty()
                        || (Names.isFilePath(name)
                                && folder.files().entry(kind + "/" + name).link() != null))) {
            reads.add(RecordedReads.ANY_FILE); // another program, or a link, can reach any file
        } else if (reads != null) {
            reads.file(kind + "/" + name);
        }
    }

    private Bytes content(String kind, String name) {
        record(kind, name);
        if (!Names.isFilePath(name)
                && !(Names.isPathOnDisk(name) && folder.files().isFile(kind + "/" + name))) {
            throw new BadResource(Messages.text("ModuleContent.invalidFileName", shown(name), kind));
        }
        try {
            Optional<Bytes> bytes = folder.content(kind, name);
            requireFetched(Stream.of(kind + "/" + name));
            if (bytes.isPresent()) {
                return bytes.get();
            }
            Problem missing = missing(folder, kind, name, shown(name));
            throw new BadResource(missing.message(), List.of(missing));
        } catch (IOException e) {
            throw new BadResource(unreadable(kind, name, e));
        }
    }

    /**
     * Returns a problem if the file is missing, or is a template that cannot be read. Returns empty for an invalid
     * name, which is reported when the file is read.
     */
    public static Optional<Problem> missing(ModuleFolder folder, String kind, String name) throws IOException {
        Optional<Problem> notFetched = Names.isFilePath(name) ? folder.notFetched(kind + "/" + name) : Optional.empty();
        if (notFetched.isPresent()) {
            return notFetched;
        } else if (Names.isFilePath(name) && folder.content(kind, name).isEmpty()) {
            return Optional.of(missing(folder, kind, name, "'" + name + "'"));
        }
        return kind.equals("templates") ? unusableTemplate(folder, name) : Optional.empty();
    }

    /** A template is needed whole, so it can be too large. */
    private static Optional<Problem> unusableTemplate(ModuleFolder folder, String name) {
        try {
            folder.read("templates", name);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(ItemProblem.at(null, unreadable("templates", name, e)));
        }
    }

    private static Problem missing(ModuleFolder folder, String kind, String name, String shown) throws IOException {
        return ItemProblem.at(null, Messages.text("ModuleContent.notInFolder", shown, kind))
                .withHint(Suggest.hint(name, folder.names(kind)));
    }

    private String shown(String name) {
        return variables.confidential()
                ? Messages.text("ModuleContent.hiddenName")
                : "'" + name.replace("\0", "\\0") + "'";
    }

    /** Sets {@code place} as the problem's location, or as its secondary location if it already has one. */
    public static Problem placed(Problem problem, @Nullable Origin place) {
        return problem.place() != null ? problem.withOther(place) : problem.withPlace(place);
    }
}
