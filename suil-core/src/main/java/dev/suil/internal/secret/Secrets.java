package dev.suil.internal.secret;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.secret.SecretException.Kind;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.Workers;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds secrets in data, and checks that they can be decrypted. */
public final class Secrets {

    private Secrets() {}

    /**
     * A secret that a node uses.
     *
     * @param node the node that uses it; null if the secret was found in a file, independent of nodes
     * @param path its path in the node's data, or in the file, without list positions
     */
    public record Use(@Nullable String node, Secret secret, KeyPath path) {}

    /** The secrets in {@code value} of {@code node}, in order. Their paths start with {@code path}. */
    public static List<Use> find(@Nullable String node, Value value, KeyPath path) {
        List<Use> found = new ArrayList<>();
        find(node, value, new ArrayList<>(path.segments()), found);
        return List.copyOf(found);
    }

    private static void find(@Nullable String node, Value value, List<String> path, List<Use> found) {
        if (value instanceof Secret secret) {
            found.add(new Use(node, secret, new KeyPath(path)));
        } else if (value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                path.add(mapping.entries().key(i));
                find(node, mapping.entries().value(i), path, found);
                path.remove(path.size() - 1);
            }
        } else if (value instanceof Sequence sequence) {
            for (Value item : sequence.items()) {
                find(node, item, path, found);
            }
        }
    }

    /**
     * Checks that secrets can be decrypted, reading only their headers. Each location and each variable is reported
     * once, with its first use.
     *
     * @return problems with the codes {@link ProblemCode#SECRET_NO_KEY}, {@link ProblemCode#SECRET_NO_VALUE},
     *     {@link ProblemCode#SECRET_WRONG_KEY} and {@link ProblemCode#SECRET_MALFORMED}
     */
    public static List<Problem> check(Collection<Use> uses, Identities identities, Workers workers) {
        return check(uses, identities, false, workers);
    }

    /** Like {@link #check}, but fully decrypts the secrets. The plain text is discarded. */
    public static List<Problem> checkWhole(Collection<Use> uses, Identities identities) {
        return check(uses, identities, true, Workers.COMMON);
    }

    private static List<Problem> check(Collection<Use> uses, Identities identities, boolean whole, Workers workers) {
        Map<SecretValue.Ciphertext, Optional<Kind>> flaws = new ConcurrentHashMap<>();
        workers.map(
                uses.stream()
                        .flatMap(use -> ciphertexts(use.secret()))
                        .filter(part -> !identities.holds(part)
                                && EnvironmentSecret.name(part).isEmpty())
                        .distinct()
                        .toList(),
                part -> flaws.computeIfAbsent(part, c -> flaw(c.bytes(), identities, whole)));
        Set<Origin> seen = new HashSet<>();
        Set<String> variables = new HashSet<>();
        List<Problem> problems = new ArrayList<>();
        for (Use use : uses) {
            ciphertexts(use.secret())
                    .filter(part ->
                            EnvironmentSecret.name(part).filter(variables::add).isPresent())
                    .forEach(part -> withoutValue(use, part, identities).ifPresent(problems::add));
            if (seen.add(use.secret().origin())) {
                ciphertexts(use.secret())
                        .flatMap(part -> flaws.getOrDefault(part, Optional.empty()).stream())
                        .findFirst()
                        .ifPresent(kind -> problems.add(problem(use, kind, identities)));
            }
        }
        return List.copyOf(problems);
    }

    private static Optional<Problem> withoutValue(Use use, SecretValue.Ciphertext variable, Identities identities) {
        try {
            identities.decrypt(variable.bytes());
            return Optional.empty();
        } catch (SecretException e) {
            return Optional.of(problem(use, ProblemCode.SECRET_NO_VALUE, String.valueOf(e.getMessage()))
                    .withHint(Messages.text("Secrets.noValueHint")));
        }
    }

    private static Stream<SecretValue.Ciphertext> ciphertexts(Secret secret) {
        return SecretValue.parts(secret).stream()
                .filter(SecretValue.Ciphertext.class::isInstance)
                .map(SecretValue.Ciphertext.class::cast);
    }

    private static Optional<Kind> flaw(byte[] ciphertext, Identities identities, boolean whole) {
        try {
            if (identities.isEmpty()) {
                return Optional.of(Kind.NO_KEY);
            } else if (!identities.opens(ciphertext)) {
                return Optional.of(Kind.WRONG_KEY);
            } else if (whole) {
                identities.decrypt(ciphertext);
            }
            return Optional.empty();
        } catch (SecretException e) {
            return Optional.of(e.kind());
        }
    }

    private static Problem problem(Use use, Kind kind, Identities identities) {
        return switch (kind) {
            case NO_KEY ->
                problem(use, ProblemCode.SECRET_NO_KEY, Messages.text("Identities.noKey"))
                        .withHint(Messages.text("Secrets.noKeyHint"));
            case WRONG_KEY ->
                problem(use, ProblemCode.SECRET_WRONG_KEY, identities.noMatch())
                        .withHint(Messages.text("Secrets.wrongKeyHint"));
            default ->
                problem(use, ProblemCode.SECRET_MALFORMED, Messages.text("Identities.invalidSecret"))
                        .withHint(Messages.text("Secrets.encryptAgainHint"));
        };
    }

    private static Problem problem(Use use, ProblemCode code, String message) {
        return Problem.of(code, use.secret().origin(), message)
                .withNode(use.node())
                .withPath(use.path());
    }
}
