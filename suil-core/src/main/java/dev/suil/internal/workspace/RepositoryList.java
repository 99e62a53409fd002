package dev.suil.internal.workspace;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code repos} in {@code modules.yaml}: a list of repositories, each with the modules to take from it.
 *
 * @param sources receives the modules
 */
record RepositoryList(Map<String, ModuleSource> sources, Problems problems) {

    static final String KEY = "repos";

    private static final KeyPath PATH = KeyPath.of(KEY);
    private static final List<String> KEYS = List.of("repo", "version", "commit", "modules");
    private static final String LOCAL = "local";

    void read(Value repos) {
        if (!(repos instanceof Sequence list)) {
            bad(repos.origin(), PATH, Messages.text("RepositoryList.expectedList", Kinds.one(repos)));
            return;
        }
        for (Value item : list.items()) {
            if (item instanceof Mapping entry) {
                entry(entry);
            } else {
                bad(item.origin(), PATH, Messages.text("RepositoryList.expectedEntry", Kinds.one(item)));
            }
        }
    }

    /** The entry of the list {@code repos} that has {@code module}; null if there is none. */
    static @Nullable Mapping entryOf(@Nullable Value repos, String module) {
        for (Value item : repos instanceof Sequence list ? list.items() : List.<Value>of()) {
            if (item instanceof Mapping entry
                    && entry.entries().get("modules") instanceof Sequence names
                    && names.items().stream()
                            .anyMatch(name -> name instanceof Scalar scalar
                                    && scalar.text().equals(module))) {
                return entry;
            }
        }
        return null;
    }

    private void entry(Mapping entry) {
        Entries<Value> keys = entry.entries();
        if (keys.get("modules") instanceof Mapping versions) {
            problems.add(ModulesFile.bad(versions.origin(), PATH, Messages.text("RepositoryList.index"))
                    .withHint(Messages.text("RepositoryList.indexHint")));
            return;
        }
        int before = problems.list().size();
        for (int i = 0; i < keys.size(); i++) {
            if (!KEYS.contains(keys.key(i))) {
                problems.add(ModulesFile.unknown(keys.keyOrigin(i), PATH.child(keys.key(i)), KEYS));
            }
        }
        String repo = text(keys, "repo");
        String version = text(keys, "version");
        String commit = text(keys, "commit");
        Map<String, Origin> names = ModuleNames.read(keys.get("modules"), PATH.child("modules"), problems)
                .names();
        if (problems.list().size() > before) {
            return;
        }
        if (repo == null || !keys.has("modules")) {
            bad(entry.origin(), PATH, Messages.text("RepositoryList.missingKey", repo == null ? "repo" : "modules"));
        } else if (repo.equals(LOCAL) && (version != null || commit != null)) {
            bad(entry.origin(), PATH, Messages.text("RepositoryList.localWithVersion"));
        } else if (repo.equals(LOCAL)) {
            names.forEach((name, place) -> add(name, new ModuleSource.Local(place)));
        } else if (version == null) {
            problems.add(ModulesFile.bad(entry.origin(), PATH, Messages.text("RepositoryList.missingKey", "version"))
                    .withHint(Messages.text("ModulesFile.versionHint")));
        } else if (commit != null && ModuleSource.Git.isCommit(version) && !version.equals(commit)) {
            bad(entry.origin(), PATH.child("commit"), Messages.text("ModulesFile.commitMismatch"));
        } else {
            names.forEach((name, place) ->
                    add(name, new ModuleSource.Git(repo, version, "modules/" + name, name, commit, place)));
        }
    }

    private void add(String name, ModuleSource source) {
        ModuleSource first = sources.putIfAbsent(name, source);
        if (first != null) {
            problems.add(ModulesFile.bad(source.place(), PATH, Messages.text("RepositoryList.twice", name))
                    .withOther(first.place())
                    .withHint(Messages.text("MappingBuilder.duplicateKeyHint")));
        }
    }

    /** The checked string at {@code key}; null if it is missing or no string. */
    private @Nullable String text(Entries<Value> keys, String key) {
        Value value = keys.get(key);
        if (value instanceof Scalar scalar && !scalar.isNull()) {
            String wrong = key.equals("repo") ? wrongRepo(scalar.text()) : ModulesFile.wrong(key, scalar.text());
            if (wrong != null) {
                bad(value.origin(), PATH.child(key), wrong);
            }
            return scalar.text();
        } else if (value != null && !(value instanceof Scalar)) {
            bad(value.origin(), PATH.child(key), Messages.text("ModulesFile.expectedString", key, Kinds.one(value)));
        }
        return null;
    }

    private static @Nullable String wrongRepo(String text) {
        return text.equals(LOCAL) || ModulesFile.wrong("git", text) == null
                ? null
                : Messages.text("RepositoryList.invalidRepo");
    }

    private void bad(Origin place, KeyPath path, String message) {
        problems.add(ModulesFile.bad(place, path, message));
    }
}
