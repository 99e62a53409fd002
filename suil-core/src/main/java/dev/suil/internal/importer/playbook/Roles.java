package dev.suil.internal.importer.playbook;

import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.importer.playbook.Assignment.Level;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.ReadyModules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the roles of one play, with their dependencies. */
final class Roles {

    /** Words in the names of roles, with the ready module for that job if it has another name. */
    private static final Map<String, String> READY = Map.of(
            "ntp",
            "chrony",
            "mysql",
            "mariadb",
            "postgres",
            "postgresql",
            "ssh",
            "sshd",
            "security",
            "base",
            "ufw",
            "firewall",
            "ansistrano",
            "app");

    /**
     * One use of a role.
     *
     * @param parameters the values that this use gives it
     * @param parts the files that it reads in place of {@code main}, such as {@code tasks_from}
     * @param repeats whether it runs although the play has used it in the same way
     */
    record Use(
            String name, AnsibleTask source, List<Assignment> parameters, Map<String, Object> parts, boolean repeats) {}

    /** The keyword for those conditions of a role that its play has written. */
    private static final String OF_PLAY = "when of the play";

    final PlayState play;
    private final ProjectFiles files;
    private final Map<List<Object>, DraftModule> done = new HashMap<>();
    private final Map<Origin, Integer> visits = new HashMap<>();
    private int steps;

    Roles(PlayState play) {
        this.play = play;
        this.files = play.draft.files;
    }

    /** Ends a play whose includes multiply without a cycle. */
    void count(AnsibleTask task) {
        if (++steps > 20_000) {
            throw ProjectFiles.invalid(
                    task.place(), Messages.text("Roles.tooMany"), Messages.text("Roles.tooManyHint"));
        } else if (visits.merge(task.place(), 1, Integer::sum) > 1_000) {
            throw ProjectFiles.invalid(
                    task.place(), Messages.text("Roles.tooOften"), Messages.text("Roles.tooManyHint"));
        }
    }

    /** An entry of {@code roles} or of {@code dependencies}. */
    Use entry(Value value, Path file) {
        if (value instanceof Scalar name) {
            return new Use(
                    name.text(),
                    new AnsibleTask(file, value.origin(), Entries.empty(), Map.of()),
                    List.of(),
                    Map.of(),
                    false);
        }
        AnsibleTask source = AnsibleTask.of(value, file, files);
        List<Assignment> parameters = new ArrayList<>(
                Assignment.all(ProjectFiles.entries(source.entries().get("vars")), Level.ROLE, files));
        Assignment.all(source.entries(), Level.PARAMETER, files).stream()
                .filter(one -> !one.name().equals("role")
                        && (source.has("role") || !one.name().matches("src|scm|version")))
                .filter(one -> !AnsibleTask.isKeyword(one.name())
                        || one.name().matches("args|listen|loop|retries|delay|with_.*"))
                .forEach(parameters::add);
        return new Use(
                source.text(source.has("role") ? "role" : source.has("name") ? "name" : "src"),
                source,
                parameters,
                Map.of(),
                false);
    }

    private Optional<Path> find(Use use, TaskScope scope) {
        count(use.source());
        Path near =
                scope.folders().size() > 1 ? ProjectFiles.folder(scope.folders().get(0)) : scope.playbookFolder();
        return files.role(
                scope.localPath(use.name()),
                scope.playbookFolder(),
                near,
                Plain.list(scope.keywords().get("collections")),
                use.source().place());
    }

    private List<Path> part(Path role, String kind, Use use) {
        String name = Plain.text(use.parts().getOrDefault(kind + "_from", "main"));
        List<Path> found = files.part(role, kind + "/" + name, use.source().place());
        GapException.throwIf(found.isEmpty() && !name.equals("main"), Messages.text("Roles.noPart", kind, name));
        return found;
    }

    private List<Assignment> variables(Path role, String kind, Use use, List<String> gaps) {
        List<Assignment> all = new ArrayList<>();
        for (Path file : part(role, kind, use)) {
            try {
                all.addAll(
                        Assignment.all(files.variables(file), kind.equals("vars") ? Level.ROLE : Level.DEFAULT, files));
            } catch (GapException e) {
                gaps.add(e.reason());
            }
        }
        return all;
    }

    private List<Use> dependencies(Path role, Use use) {
        return part(role, "meta", use).stream()
                .flatMap(file -> ProjectFiles.items(files.variables(file).get("dependencies")).stream()
                        .map(one -> entry(one, file)))
                .toList();
    }

    /** Visits an installed role after its dependencies. */
    private void visit(Use use, TaskScope scope, BiConsumer<Use, TaskScope> visitor) {
        find(use, scope).ifPresent(role -> {
            TaskScope inside = (use.repeats() ? scope : scope.through(use.source()))
                    .inRole(role)
                    .inheriting(use.source().values())
                    .withKeyword(
                            "when",
                            Plain.concat(
                                    Plain.list(scope.keywords().get("when")),
                                    Plain.list(use.source().get("when"))));
            dependencies(role, use).forEach(other -> visit(other, inside, visitor));
            visitor.accept(use, inside);
        });
    }

    /** The defaults and variables of these roles, which all tasks of the play see. */
    List<Assignment> exported(List<Value> entries, Path file, TaskScope scope) {
        return entries.stream()
                .flatMap(entry -> exported(entry(entry, file), scope).stream())
                .toList();
    }

    List<Assignment> exported(Use use, TaskScope scope) {
        List<Assignment> all = new ArrayList<>();
        visit(use, scope, (one, inside) -> all.addAll(own(one, inside)));
        return all;
    }

    private List<Assignment> own(Use use, TaskScope inside) {
        return Stream.of("defaults", "vars")
                .flatMap(kind -> variables(inside.folders().get(0), kind, use, new ArrayList<>()).stream())
                .toList();
    }

    /** Older versions of Ansible let the whole play see the {@code vars} of an entry. */
    void noteLeaks(List<Value> entries, Path file) {
        for (Value entry : entries) {
            for (Assignment given : entry(entry, file).parameters()) {
                if (given.level() == Level.ROLE
                        && play.modules.stream()
                                .anyMatch(module -> module.reads().stream()
                                                .anyMatch(read -> read.name().equals(given.name()))
                                        && module.use.seen().stream()
                                                .noneMatch(seen -> seen.name().equals(given.name())
                                                        && seen.level().compareTo(Level.ROLE) >= 0))) {
                    play.draft.remark(PlaybookDraft.Remark.OLDER_ANSIBLE, given.place());
                }
            }
        }
    }

    /** A task can notify the handler of a role that comes later. */
    void defineHandlers(List<Value> entries, Path file, TaskScope scope) {
        entries.forEach(entry -> visit(
                entry(entry, file),
                scope,
                (use, inside) ->
                        defineHandlers(use, inside.with(own(use, inside)).with(use.parameters()))));
    }

    private void defineHandlers(Use use, TaskScope scope) {
        part(scope.folders().get(0), "handlers", use)
                .forEach(file -> play.handlers.define(files.items(file), file, scope));
    }

    /** Drafts a role that the play names, as a module of its own. Its parameters and conditions belong to the play. */
    void start(Use use, TaskScope around) {
        List<String> conditions = use.repeats()
                ? Conditions.split(Plain.list(around.keywords().get("when")))
                : Conditions.all(use.source(), around);
        Optional<String> never =
                conditions.stream().filter(one -> isForOtherSystem(one, around)).findFirst();
        if (never.isPresent()) {
            play.draft.remark(
                    never.get().contains("ansible_") ? PlaybookDraft.Remark.OTHER_SYSTEM : PlaybookDraft.Remark.NOT_RUN,
                    use.source().place());
        } else {
            use(use, around.giving().withKeyword(OF_PLAY, conditions), null, Assignment.Giver.PLAY);
        }
    }

    private boolean isForOtherSystem(String condition, TaskScope scope) {
        try {
            return play.draft.systems.constant(condition, scope.texts()).equals(Optional.of(false));
        } catch (GapException e) {
            return false; // each task becomes a gap
        }
    }

    /** Drafts a role as a part of the module that includes it. */
    void include(Use use, TaskScope around, DraftModule into) {
        use(use, around, into, Assignment.Giver.NOBODY);
    }

    /**
     * Drafts a role after its dependencies.
     *
     * @param into the module that gets its tasks; null for one of its own
     */
    private Optional<DraftModule> use(Use use, TaskScope around, @Nullable DraftModule into, Assignment.Giver giver) {
        AnsibleTask source = use.source();
        // A role that has moved keeps its place with the tag 'never'.
        if (play.draft.workspace.hasDefaults(DraftModules.ofRole(use.name()))
                ? Conditions.hasTagNever(source)
                : Conditions.isNeverRun(source, play.draft)) {
            return Optional.empty();
        }
        Optional<Path> found = find(use, around);
        List<Assignment> parameters =
                use.parameters().stream().map(one -> one.givenBy(giver)).toList();
        TaskScope scope = around.with(exported(use, around)).with(parameters);
        scope = use.repeats()
                ? scope
                : scope.inheriting(source.values()).withKeyword("when", Conditions.all(source, scope));
        List<Object> key = List.of(
                found.map(Path::toString).orElse(use.name()),
                parameters.stream().map(one -> List.of(one.name(), one.value())).toList());
        List<Object> conditional = List.of(key, Plain.list(scope.keywords().get("when")), scope.clauses());
        DraftModule earlier = done.getOrDefault(List.of(key, List.of(), List.of()), done.get(conditional));
        boolean repeats = use.repeats()
                || found.stream()
                        .flatMap(role -> part(role, "meta", use).stream())
                        .anyMatch(file -> Plain.isYes(files.variables(file).get("allow_duplicates")));
        if (earlier != null && !repeats) {
            return Optional.of(earlier);
        }
        DraftModule module = found.isPresent()
                ? installed(found.get(), use, scope.inRole(found.get()), into)
                : missing(use, scope, into);
        done.put(conditional, module);
        return Optional.of(module);
    }

    private DraftModule missing(Use use, TaskScope scope, @Nullable DraftModule into) {
        String words = "-" + use.name().replaceAll("[\\W_]", "-") + "-";
        String ready = Stream.concat(
                        ReadyModules.names().stream(), READY.keySet().stream().sorted())
                .filter(word -> words.contains("-" + word + "-"))
                .max(Comparator.comparingInt(words::lastIndexOf))
                .map(word -> Translation.ready(READY.getOrDefault(word, word)))
                .orElse("");
        DraftModule module = into != null ? into : DraftModule.next(use.name(), play, null);
        new TaskWalk(this, "", module).attempt(use.source(), scope, inside -> {
            throw new GapException(Messages.text("Roles.notInstalled", use.name()) + ready);
        });
        return module;
    }

    private DraftModule installed(Path role, Use use, TaskScope around, @Nullable DraftModule into) {
        List<DraftModule> required = new ArrayList<>();
        Assignment.Giver giver = into == null ? Assignment.Giver.DEPENDENT : Assignment.Giver.NOBODY;
        dependencies(role, use).forEach(other -> use(other, around, into, giver).ifPresent(required::add));
        DraftModule module = into != null ? into : DraftModule.next(ProjectFiles.name(role), play, role);
        TaskScope scope = into != null ? around : withConditionsOfPlays(around.in(module.use), use, module);
        module.requires.addAll(into == null ? required : List.of());
        List<String> gaps = new ArrayList<>();
        List<Assignment> defaults = variables(role, "defaults", use, gaps);
        module.defaults.addAll(defaults);
        module.defaultFiles.addAll(part(role, "defaults", use));
        variables(role, "vars", use, gaps);
        gaps.forEach(reason -> module.gap(use.source(), scope, reason));
        defineHandlers(use, scope);
        try {
            TaskWalk walk = new TaskWalk(this, "", module);
            part(role, "tasks", use).forEach(file -> walk.tasks(files.items(file), file, scope));
            if (into == null) {
                module.copyRest(role, "templates");
                module.copyRest(role, "files");
            }
        } catch (GapException e) {
            module.gap(use.source(), scope, e.reason());
        } catch (SuilException e) {
            if (into != null) {
                throw e;
            }
            module.failure = e;
            module.gap(use.source(), scope, CompiledTexts.reason(e.problems().get(0)));
        }
        defaults.forEach(one -> module.keepVariables(one.isPlain() ? "" : one.name(), scope.now()));
        return module;
    }

    /** Limits the conditions of each play to its own hosts, so that the module works on any other node too. */
    private static TaskScope withConditionsOfPlays(TaskScope scope, Use use, DraftModule module) {
        List<String> own = Plain.strings(scope.keywords().get(OF_PLAY))
                .filter(condition -> isTranslated(condition, scope.now(), use, module))
                .toList();
        if (!own.isEmpty()) {
            scope.use().inputs().conditions.put(scope.use().play(), own);
        }
        return scope.withKeyword(
                "when",
                Plain.concat(
                        scope.use().conditions(),
                        Plain.strings(scope.keywords().get("when"))
                                .filter(one -> !own.contains(one))
                                .toList()));
    }

    private static boolean isTranslated(String condition, TaskScope scope, Use use, DraftModule module) {
        try {
            return scope.texts().names(Expressions.printed(condition)).stream()
                            .allMatch(name -> scope.registered(name).isEmpty())
                    && !DraftVariable.any(
                            Conditions.clause(condition, scope, module, use.source())
                                    .reads(),
                            DraftVariable.Kind.FACT);
        } catch (GapException e) {
            return false; // each task becomes a gap
        }
    }
}
