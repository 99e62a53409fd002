package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.write.Batch;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A single package manager transaction.
 *
 * @param names the packages
 * @param words the arguments for the manager: names, optionally with a version
 * @param held the packages that are held once the transaction has succeeded
 */
record PackageTransaction(
        PackageManager manager,
        Kind kind,
        List<String> names,
        List<String> words,
        PackageOptions options,
        List<String> held)
        implements Batch {

    PackageTransaction {
        names = List.copyOf(names);
        words = List.copyOf(words);
    }

    /** The transaction actions, in the order in which they run for one resource. */
    enum Kind {
        KEEP,
        RELEASE,
        INSTALL,
        LATEST,
        REMOVE,
        HOLD;

        String summary(String packages) {
            return switch (this) {
                case KEEP -> Messages.text("PackageTransaction.keep", packages);
                case RELEASE -> Messages.text("PackageTransaction.release", packages);
                case INSTALL, LATEST -> Messages.text("PackageTransaction.install", packages);
                case REMOVE -> Messages.text("Operation.remove", packages);
                case HOLD -> Messages.text("PackageTransaction.hold", packages);
            };
        }
    }

    @Override
    public Operation operation() {
        String script = switch (kind) {
            case KEEP -> manager.mark("manual", names);
            case RELEASE -> manager.mark("unhold", names);
            case INSTALL -> manager.install(words, options);
            case LATEST -> manager.latest(words, options);
            case REMOVE -> manager.remove(words, options);
            case HOLD -> manager.mark("hold", names);
        };
        Operation operation = Operation.of(
                kind.summary(String.join(", ", words)),
                (held.isEmpty() ? "" : "suil_hold=" + Sh.quote(String.join(" ", held)) + "\n") + script);
        boolean asks = options.debconf().isPresent() && (kind == Kind.INSTALL || kind == Kind.LATEST);
        Optional<Fetched> file = options.file().filter(any -> kind == Kind.INSTALL);
        if (file.isPresent()) {
            return operation.withInput(Bytes.joining(List.of(file.get().input(), Bytes.of(answers()))));
        }
        return asks ? operation.withInput(answers()) : options.canBeShared() ? on(operation) : operation;
    }

    /**
     * The answers for {@code debconf-set-selections}. They are stored as passwords, so only root can read them on the
     * host.
     */
    private byte[] answers() {
        StringBuilder answers = new StringBuilder();
        options.debconf()
                .orElse(Map.of())
                .forEach((question, answer) -> answers.append(names.get(0))
                        .append(' ')
                        .append(question)
                        .append(" password ")
                        .append(answer)
                        .append('\n'));
        return answers.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Joins transactions of the same kind and options, unless they share a package: then they must run in order. */
    @Override
    public Optional<Batch> and(Batch next) {
        if (!(next instanceof PackageTransaction other)
                || !other.manager.equals(manager)
                || other.kind != kind
                || !other.options.common(kind == Kind.LATEST).equals(options.common(kind == Kind.LATEST))) {
            return Optional.empty();
        }
        boolean apart = Collections.disjoint(bases(), other.bases());
        return apart
                ? Optional.of(new PackageTransaction(
                        manager,
                        kind,
                        both(names, other.names),
                        both(words, other.words),
                        options.hold().isPresent() ? options : other.options,
                        both(held, other.held)))
                : Optional.empty();
    }

    /** The names without an architecture. */
    private List<String> bases() {
        return names.stream().map(name -> name.split(":", 2)[0]).toList();
    }

    private static List<String> both(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    /** Keeps only the arguments that {@code suil_has} finds. Packages that are not installed cannot be removed. */
    static String installed() {
        return Bundled.script(PackageTransaction.class, "only-installed.sh");
    }

    /**
     * Keeps only the arguments that {@code suil_has} does not find: missing packages, and names with a version. For an
     * installed package, package managers would install a newer version, which the user did not ask for.
     */
    static String missing() {
        return Bundled.script(PackageTransaction.class, "only-missing.sh");
    }
}
