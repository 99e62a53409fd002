package dev.suil.internal.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Written;
import dev.suil.internal.secret.AgeHeader;
import dev.suil.internal.secret.EnvironmentSecret;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.ProblemCode;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;

/** Reads the values after {@code !ENC}, {@code !ENV} and {@code !SECRET}, and notes where they are in the text. */
final class SecretReader {

    private static final Pattern SPACE = Pattern.compile("[ \\t\\r\\n]+");
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private final TreeBuilder tree;
    private final EventSource events;
    private final FileProblems findings;
    private final List<SecretSpan> spans;

    SecretReader(TreeBuilder tree, EventSource events, FileProblems findings, List<SecretSpan> spans) {
        this.tree = tree;
        this.events = events;
        this.findings = findings;
        this.spans = spans;
    }

    /** Reads {@code !ENC[...]} or {@code !ENC ...}. */
    Written encrypted(NodeEvent event, Origin place, int depth) {
        int form = events.form();
        Secret secret = form < 0 ? afterTag(event, place, depth) : inBrackets(form, event, place, depth);
        return secret == null ? tree.placeholder(place) : secret;
    }

    private @Nullable Secret inBrackets(int form, NodeEvent event, Origin place, int depth) {
        if (!isEmpty(event)) {
            report(Messages.text("TagReader.unexpectedTextAfterEnc"), place, findings);
            tree.content(event, place, depth);
            return null;
        }
        int end = Math.max(events.end(form), events.tagged(event)[1]);
        return noted(
                read(events.payload(form), place, findings),
                place,
                new int[] {events.start(form), end},
                SecretSyntax.BRACKETS,
                events.text(events.end(form), end));
    }

    /** The payload is a string. In brackets, after a space, it is a list of one string for YAML. */
    private @Nullable Secret afterTag(NodeEvent event, Origin place, int depth) {
        int from = events.tagged(event)[0];
        String between = isEmpty(event) ? "" : events.afterTag(event);
        Written content = tree.content(event, place, depth);
        if (event instanceof SequenceStartEvent start
                && start.isFlow()
                && content instanceof Sequence list
                && list.items().size() == 1) {
            content = list.items().get(0);
        }
        if (!(content instanceof Scalar payload) || payload.text().isBlank()) {
            report(Messages.text("TagReader.encNeedsPayload"), place, findings);
            return null;
        }
        return noted(
                read(payload.text(), place, findings),
                place,
                trimmed(from, events.lastEnd()),
                SecretSyntax.YAML,
                between.isBlank() ? "" : between);
    }

    /**
     * Reads a string of several lines that contains only an encrypted value; null for any other string. On one line,
     * the quotes mean that the text itself is wanted.
     */
    @Nullable
    Secret folded(ScalarEvent event, Origin place) {
        String text = event.getValue().strip();
        boolean brackets = text.startsWith(TagSet.ENC + "[") && text.endsWith("]");
        if (!brackets && !text.startsWith(TagSet.ENC + " ")) {
            return null;
        }
        int[] range = events.range(event);
        if (events.text(range[0], range[1]).stripTrailing().lines().count() == 1) {
            return null;
        }
        String payload = text.substring(TagSet.ENC.length() + 1, text.length() - (brackets ? 1 : 0));
        return noted(
                read(payload, place, new FileProblems()),
                place,
                trimmed(range[0], range[1]),
                brackets ? SecretSyntax.BRACKETS : SecretSyntax.YAML,
                "");
    }

    private @Nullable Secret noted(
            @Nullable Secret secret, Origin place, int[] range, SecretSyntax syntax, String afterTag) {
        if (secret != null) {
            spans.add(new SecretSpan.Encrypted(
                    place, path(), range[0], range[1], events.inFlow(), secret, syntax, afterTag));
        }
        return secret;
    }

    /** Reads {@code !ENV NAME}. No message repeats a wrong name, which may be the value. */
    Written variable(NodeEvent event, Origin place, int depth) {
        int from = events.tagged(event)[0];
        String name = tree.content(event, place, depth) instanceof Scalar scalar ? scalar.text() : "";
        if (!VARIABLE.matcher(name).matches()) {
            findings.add(
                    ProblemCode.SECRET_MALFORMED,
                    place,
                    Messages.text("SecretReader.needsName"),
                    Messages.text("SecretReader.needsNameHint"));
        } else if (name.startsWith("SUIL_")) {
            findings.add(
                    ProblemCode.SECRET_MALFORMED,
                    place,
                    Messages.text("SecretReader.ownVariable", name),
                    Messages.text("SecretReader.ownVariableHint"));
        } else {
            spans.add(new SecretSpan.Variable(place, path(), from, events.lastEnd(), name));
            return EnvironmentSecret.of(name, place);
        }
        return tree.placeholder(place);
    }

    /** Reads {@code !SECRET} and its string. */
    Written plain(NodeEvent event, Origin place, int depth) {
        if (!(event instanceof ScalarEvent scalar) || isEmpty(event)) {
            reportPlain(Messages.text("TagReader.secretNeedsString"), place, findings);
            return tree.content(event, place, depth);
        }
        if (events.afterTag(event).stripLeading().startsWith("&")) {
            reportPlain(Messages.text("TagReader.writeAnchorBeforeSecret"), place, findings);
        }
        int[] range = trimmed(events.tagged(event)[0], events.lastEnd());
        spans.add(new SecretSpan.Plain(place, path(), range[0], range[1], scalar.getValue()));
        return tree.scalar(scalar, Scalar.Type.TEXT, place);
    }

    private static boolean isEmpty(NodeEvent event) {
        return event instanceof ScalarEvent scalar
                && scalar.isPlain()
                && scalar.getValue().isEmpty();
    }

    /** A block scalar ends after its line breaks. */
    private int[] trimmed(int from, int to) {
        return new int[] {from, from + events.text(from, to).stripTrailing().length()};
    }

    private KeyPath path() {
        return Objects.requireNonNullElse(findings.path(), KeyPath.ROOT);
    }

    /** Reads a secret. If it is not valid, reports that and returns null. */
    static @Nullable Secret read(String payload, Origin place, FileProblems findings) {
        byte[] ciphertext;
        try {
            ciphertext = Base64.getDecoder().decode(SPACE.matcher(payload).replaceAll(""));
        } catch (IllegalArgumentException e) {
            report(Messages.text("TagReader.notBase64"), place, findings);
            return null;
        }
        Optional<String> flaw = AgeHeader.flaw(ciphertext);
        if (flaw.isPresent()) {
            report(Messages.text("TagReader.notAgeFile", flaw.get()), place, findings);
            return null;
        }
        return SecretValue.of(ciphertext, place);
    }

    static void report(String message, Origin place, FileProblems findings) {
        findings.add(ProblemCode.SECRET_MALFORMED, place, message, Messages.text("SyntaxProblems.encryptHint"));
    }

    static void reportPlain(String message, Origin place, FileProblems findings) {
        findings.add(ProblemCode.SECRET_MALFORMED, place, message, Messages.text("TagReader.encryptHint"));
    }
}
