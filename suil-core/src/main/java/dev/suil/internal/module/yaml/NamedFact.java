package dev.suil.internal.module.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.module.StandInSecrets;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.value.Unknown;
import dev.suil.problem.Problem;
import dev.suil.resource.Command;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.resource.Sh;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A host fact declared under {@code facts} in a {@code module.yaml}.
 *
 * @param about the path, the name or the command; null for users
 * @param users the condition that selects users; null for all users, and for other kinds
 * @param required whether an item fails if it would print null
 * @param secret whether its value is a secret
 * @param place where the fact is written
 */
record NamedFact(
        String name,
        Kind kind,
        @Nullable Texts about,
        Output output,
        @Nullable Expression users,
        boolean required,
        boolean secret,
        Origin place) {

    /** The kinds of fact. Their lowercase names are the keys in {@code module.yaml}. */
    enum Kind {
        PATH("type", "mode", "owner", "group", "size", "sha256", "target"),
        PACKAGE,
        SERVICE("running", "enabled"),
        COMMAND,
        USERS;

        @SuppressWarnings("ImmutableEnumChecker") // the list cannot be changed
        private final List<String> keys;

        Kind(String... keys) {
            this.keys = List.of(keys);
        }

        /** The keys that its answer can have; empty if they are not fixed. */
        List<String> keys() {
            return keys;
        }

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** How command output is parsed. */
    enum Output {
        TEXT,
        LINES,
        JSON;

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    KeyPath path() {
        return KeyPath.of("facts", name);
    }

    /** Returns the host query, or empty if it is invalid. */
    Optional<HostQuery<?>> query(Variables variables, NodeContext node, Problems problems) {
        if (about == null) {
            return Optional.of(HostQuery.users());
        }
        Optional<Texts.Rendered> rendered = about.render(variables, problems);
        if (rendered.isEmpty()) {
            return Optional.empty();
        }
        List<String> words = rendered.get().texts();
        try {
            if (kind != Kind.COMMAND && words.size() != 1) {
                throw new BadResource(Messages.text("NamedFact.expectedOneValue", words.size()));
            }
            return Optional.of(
                    switch (kind) {
                        case PATH -> HostQuery.path(words.get(0));
                        case PACKAGE -> HostQuery.packageVersion(words.get(0), node);
                        case SERVICE -> HostQuery.service(words.get(0), node);
                        default ->
                            HostQuery.output(new Command(words, !rendered.get().list()));
                    });
        } catch (BadResource e) {
            problems.add(ItemProblem.at(place, path().child(kind.key()), String.valueOf(e.getMessage())));
            return Optional.empty();
        }
    }

    /**
     * Returns a problem if the fact differs between the digests in {@code open} and the secrets in {@code variables}.
     *
     * @param host what is known of the host
     */
    Optional<Problem> secret(Variables open, Variables variables, Facts host) {
        if (about == null ? !selectsBySecret(variables, host) : !holdsSecret(about, open, variables)) {
            return Optional.empty();
        }
        return Optional.of(ItemProblem.at(place, path().child(kind.key()), Messages.text("NamedFact.secret"))
                .withHint(
                        kind == Kind.COMMAND
                                ? Messages.text("NamedFact.secretHint")
                                : Messages.text("Desired.plainDataHint")));
    }

    private static boolean holdsSecret(Texts texts, Variables open, Variables variables) {
        Optional<Texts.Rendered> revealed = texts.render(variables, new Problems());
        return revealed.isPresent() && !revealed.equals(texts.render(open, new Problems()));
    }

    private boolean selectsBySecret(Variables variables, Facts host) {
        HostQuery<?> query = HostQuery.users();
        String word = StandInSecrets.WORD;
        List<?> all = host.has(query.fact()) && query.answer(host) instanceof List<?> real
                ? real
                : List.of(Map.of(
                        "name", word, "uid", 1000L, "gid", 1000L, "home", word, "shell", word, "password", word));
        Variables known = variables.knowing(HostQuery.USER_FIELDS);
        // A condition fails if the plain text gives another result than the digest.
        return all.stream()
                .map(user -> known.with(fields((Map<?, ?>) user)))
                .anyMatch(user -> failure(user).equals(Optional.of(Messages.text("CompiledText.secretDecides"))));
    }

    private Optional<String> failure(Variables user) {
        try {
            if (users != null) {
                users.isTrue(user);
            }
            return Optional.empty();
        } catch (TemplateException e) {
            return Optional.of(e.problem().message());
        }
    }

    /** The value of {@code facts.NAME}. */
    @Nullable
    Object value(HostQuery<?> query, Facts facts, Variables variables, Problems problems) {
        @Nullable Object answer = query.answer(facts);
        try {
            if (answer instanceof List<?> all && users != null) {
                Variables known = variables.knowing(HostQuery.USER_FIELDS);
                return all.stream()
                        .filter(user -> users.isTrue(known.with(fields((Map<?, ?>) user))))
                        .toList();
            } else if (required && "".equals(answer)) {
                return null; // a pipe hides the failure of its first command
            } else if (answer instanceof String text && kind == Kind.COMMAND) {
                return switch (output) {
                    case TEXT -> text;
                    case LINES -> text.lines().toList();
                    case JSON -> JsonTrees.parse(text);
                };
            }
            return answer;
        } catch (TemplateException e) {
            problems.add(e.problem());
        } catch (IllegalArgumentException e) {
            problems.add(ItemProblem.at(place, path(), Messages.text("NamedFact.notJson"))
                    .withHint(Messages.text("NamedFact.notJsonHint")));
        }
        return null;
    }

    /** What the fact asks, as text. The answer to one question says nothing about another. */
    String question(Variables variables) {
        if (users != null) {
            Map<String, Variables.Found> user = new HashMap<>();
            HostQuery.USER_FIELDS.forEach(field -> user.put(field, Variables.Found.of(Unknown.of(field))));
            try {
                return kind.key() + " "
                        + users.truth(variables.knowing(HostQuery.USER_FIELDS).with(user));
            } catch (TemplateException e) {
                return e.problem().message();
            }
        }
        String subject = Optional.ofNullable(about)
                .flatMap(texts -> texts.render(variables, new Problems()))
                .map(text -> text.list()
                        ? "[" + Sh.words(text.texts()) + "]"
                        : text.texts().get(0))
                .orElse("");
        return kind.key() + " " + subject + (output == Output.TEXT ? "" : ", output " + output.key());
    }

    private static Map<String, Variables.Found> fields(Map<?, ?> user) {
        Map<String, Variables.Found> fields = new LinkedHashMap<>();
        user.forEach((name, value) -> fields.put(String.valueOf(name), Variables.Found.of(value)));
        return fields;
    }
}
