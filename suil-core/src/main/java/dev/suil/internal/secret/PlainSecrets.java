package dev.suil.internal.secret;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds unencrypted strings that look like secrets, based on their format or the last word of their key. */
public final class PlainSecrets {

    private static final Set<String> WORDS =
            Set.of("password", "passwd", "passphrase", "secret", "token", "apikey", "credential", "credentials");
    private static final Set<String> KEYS = Set.of("private", "secret", "api", "access", "encryption", "signing");

    /** Keys and tokens that can be recognized by their format. */
    private static final Pattern FORM = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----|AGE-SECRET-KEY-1"
            + "|\\b(?:ghp|gho|ghs|ghu|glpat|github_pat|xox[abprs]|sk_live|rk_live)[_-][A-Za-z0-9_-]{12,}"
            + "|\\bAKIA[0-9A-Z]{16}\\b"
            + "|\\beyJ[A-Za-z0-9_-]{8,}\\.eyJ[A-Za-z0-9_-]{8,}\\.");

    private static final Pattern CAMEL_CASE = Pattern.compile("([a-z0-9])([A-Z])");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^a-z0-9]+");

    private static final Pattern MISTYPED = Pattern.compile("!?ENC(\\[| YWdl)|!ENV \\w+\\s*$");

    private final List<Problem> found = new ArrayList<>();
    private final Set<Written> seen = java.util.Collections.newSetFromMap(new java.util.IdentityHashMap<>());

    private PlainSecrets() {}

    /** A warning for each such string in {@code root}. No warning contains the string itself. */
    public static List<Problem> find(Written root) {
        return find(root, KeyPath.ROOT);
    }

    /** The same for the value at {@code path}. */
    public static List<Problem> find(Written value, KeyPath path) {
        PlainSecrets search = new PlainSecrets();
        search.look(value, path);
        return List.copyOf(search.found);
    }

    /** Finds the starts of keys and tokens that can be recognized by their format. */
    public static Matcher tokens(String text) {
        return FORM.matcher(text);
    }

    /** Whether {@code text} was meant to be a secret, but has no '!', is in quotes, or comes from eyaml or SOPS. */
    public static boolean looksEncrypted(String text) {
        return (text.startsWith("ENC") || text.startsWith("!EN"))
                && MISTYPED.matcher(text).lookingAt();
    }

    /** The warning for a string that {@link #looksEncrypted}. */
    public static Problem notDecrypted(Scalar scalar, KeyPath path) {
        return Problem.of(ProblemCode.SECRET_PLAIN, scalar.origin(), Messages.text("PlainSecrets.notDecrypted"))
                .withPath(path)
                .withHint(
                        scalar.text().contains(",")
                                ? Messages.text("PlainSecrets.otherTool")
                                : Messages.text("PlainSecrets.writeTag"));
    }

    private void look(Written value, KeyPath path) {
        if (value instanceof Scalar scalar) {
            look(scalar, path);
        } else if (seen.add(value)) { // aliases repeat a value, which is checked once
            Entries<? extends Written> entries = Contents.entries(value);
            if (value instanceof Tagged tagged) {
                look(tagged.value(), path);
            } else if (entries != null) {
                entries(entries, path);
            } else if (Contents.isList(value)) {
                Contents.items(value).forEach(item -> look(item, path));
            }
        }
    }

    private void entries(Entries<? extends Written> entries, KeyPath path) {
        for (int i = 0; i < entries.size(); i++) {
            look(entries.value(i), path.child(entries.key(i)));
        }
    }

    private void look(Scalar scalar, KeyPath path) {
        String key = path.isRoot() ? "" : path.segments().get(path.segments().size() - 1);
        boolean named = scalar.type() == Scalar.Type.TEXT && isText(scalar.text()) && namesSecret(key);
        if (looksEncrypted(scalar.text())) {
            found.add(notDecrypted(scalar, path));
        } else if (named || FORM.matcher(scalar.text()).find()) {
            found.add(Problem.of(
                            ProblemCode.SECRET_PLAIN,
                            scalar.origin(),
                            named
                                    ? Messages.text("PlainSecrets.suspiciousName")
                                    : Messages.text("PlainSecrets.suspiciousValue"))
                    .withPath(path)
                    .withHint(Messages.text("PlainSecrets.encryptHint")));
        }
    }

    /**
     * Whether {@code text} could be a secret. Excludes booleans, empty strings, paths, templates and locked-account
     * markers.
     */
    static boolean isText(String text) {
        return !text.isBlank()
                && !text.startsWith("/")
                && !text.contains("{{")
                && !Set.of("yes", "no", "on", "off", "!", "*").contains(text.toLowerCase(Locale.ROOT));
    }

    static boolean namesSecret(String key) {
        String[] words =
                BETWEEN_WORDS.split(CAMEL_CASE.matcher(key).replaceAll("$1_$2").toLowerCase(Locale.ROOT));
        String last = words.length == 0 ? "" : words[words.length - 1];
        String before = words.length < 2 ? "" : words[words.length - 2];
        return WORDS.contains(last) || (last.equals("key") && KEYS.contains(before));
    }
}
