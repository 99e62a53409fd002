package dev.suil.ssh.internal.shell;

import dev.suil.internal.plan.shortcut.Shortcut;
import dev.suil.internal.secret.Addresses;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.Trigger;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.NewContent;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.io.ByteArrayOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An operation to send to a node.
 *
 * @param number identifies the operation in the host's answers
 * @param kind determines how a failure affects later operations
 * @param limit the time limit if the operation has none of its own
 * @param notified handlers that the host marks as pending before the operation runs, as {@code module/handler}
 * @param completed handlers that are no longer pending after the operation has succeeded
 * @param saves calls to {@code undo.sh} functions that back up state before the operation, if undo is enabled
 * @param labels calls that name the paths which get SELinux labels
 * @param entries its part in the host's journal
 */
public record Request(
        int number,
        Kind kind,
        Operation operation,
        Duration limit,
        List<String> notified,
        List<String> completed,
        Collection<String> saves,
        Collection<String> labels,
        Entries entries) {

    /**
     * The entries of the journal that an operation works on.
     *
     * @param sent the lines that the host stores before it starts; empty except for their first operation
     * @param last whether they are done if it succeeds
     */
    public record Entries(List<Integer> numbers, String sent, boolean last) {
        public static final Entries NONE = new Entries(List.of(), "", true);
    }

    /** Longer scripts are sent on standard input, because a process argument is limited to 128 KiB. */
    private static final int LONG_SCRIPT = 96 * 1024;

    /** A larger file is sent as a stream. For a smaller one, the round trips would cost more than the bytes. */
    private static final int LONG_INPUT = 1 << 20;

    /** A network can become slow in the middle of a piece, so a transfer gets at least this time for each. */
    private static final Duration LEAST_FOR_PIECE = Duration.ofSeconds(20);

    private static final String READ_SCRIPT =
            "IFS= read -r suil_script; suil_script=$(printf '%s' \"$suil_script\" | base64 -d); eval \"$suil_script\"";

    /** The kind of an operation. */
    public enum Kind {
        /** If it fails, all later resources are skipped. */
        RESOURCE,
        /** If it fails, nothing is skipped. */
        OPTIONAL,
        /** Does the work of several resources. See {@link Shortcut}. */
        SHORTCUT,
        /** Runs even after a failure. */
        HANDLER
    }

    public Request {
        notified = List.copyOf(notified);
        completed = List.copyOf(completed);
        saves = List.copyOf(saves);
        labels = List.copyOf(labels);
    }

    /** Creates a request that backs up and labels nothing. */
    public Request(
            int number, Kind kind, Operation operation, Duration limit, List<String> notified, List<String> completed) {
        this(number, kind, operation, limit, notified, completed, List.of(), List.of(), Entries.NONE);
    }

    /** Returns the operation's timeout. */
    public Duration timeout() {
        Duration own = operation.timeout();
        return own == null ? limit : own;
    }

    /** The input that a {@link Transfer} sends; null if it is in {@link #script}, as the undo needs for handlers. */
    @Nullable
    Bytes streamed() {
        Bytes input = operation.inputBytes();
        boolean large = input != null && (kind == Kind.SHORTCUT || !input.isInMemory()) && input.length() > LONG_INPUT;
        return large && kind != Kind.HANDLER && !isSentAsInput(operation.script()) ? input : null;
    }

    /** Other scripts are an argument of their shell, which every user of the host can read. */
    private static boolean isSentAsInput(String script) {
        return Addresses.hasCredentials(script) || script.getBytes(StandardCharsets.UTF_8).length > LONG_SCRIPT;
    }

    /** The commands that run the operation in the {@code apply.sh} shell. */
    String script() {
        if (streamed() != null) {
            Duration time = timeout().compareTo(LEAST_FOR_PIECE) < 0 ? LEAST_FOR_PIECE : timeout();
            return Bundled.text(Request.class, "feed.sh") + variables(operation.script(), null, time) + "run_fed\n";
        }
        try {
            return variables(operation.script(), operation.input(), timeout()) + "run\n";
        } catch (UncheckedIOException e) {
            String reason = Transfer.reason(Objects.requireNonNull(e.getCause()));
            int status = kind == Kind.SHORTCUT ? Shortcut.DECLINED : 1;
            return variables("printf '%s\\n' " + Sh.quote(reason) + "; exit " + status, null, timeout()) + "run\n";
        }
    }

    private String variables(String script, byte @Nullable [] input, Duration time) {
        if (isSentAsInput(script)) {
            input = withScript(script, input == null ? new byte[0] : input);
            script = READ_SCRIPT;
        }
        String user = operation.user();
        return "op_number=" + number
                + " op_kind=" + kind.name().toLowerCase(Locale.ROOT)
                + " op_limit=" + Math.max(1, time.toSeconds())
                + " op_user=" + Sh.quote(user == null ? "" : user)
                + " op_notifies=" + Sh.quote(String.join("\n", notified))
                + " op_completes=" + Sh.quote(String.join("\n", completed))
                + " op_trigger="
                + Sh.quote(triggered(ShellOperation.of(operation).trigger()))
                + " op_saves=" + Sh.quote(String.join("\n", saves))
                + " op_labels=" + Sh.quote(String.join("\n", labels))
                + " op_edits=" + Sh.quote(user == null ? "" : edits())
                + "\nentries="
                + Sh.quote(entries.numbers().stream().map(String::valueOf).collect(Collectors.joining(" "))) + " sent="
                + Sh.quote(entries.sent()) + " last=" + entries.last() + "\nop_script=" + Sh.quote(script)
                // Empty input encodes to an empty string. The added newline distinguishes it from no input.
                + "\nop_input='"
                + (input == null ? "" : inPieces(Base64.getEncoder().encodeToString(input)) + "\n")
                + "'\n";
    }

    /** The input of an edit has the whole file, which root has read. So its user must first show that it can read it too. */
    private String edits() {
        Map<String, String> calls = new LinkedHashMap<>();
        for (Effect.PlacedFile file : Effect.files(operation).toList()) {
            Bytes old = file.content() instanceof NewContent.Edited edited ? edited.before() : null;
            String path = file.path();
            calls.putIfAbsent(
                    path,
                    old == null ? "" : Sh.words(List.of("user_has", path, Sh.quote(path), old.sha256())) + " && ");
        }
        return String.join("", calls.values());
    }

    /** Splits long input into chunks with heartbeats between them, so that a slow network does not trigger an undo. */
    private static String inPieces(String input) {
        StringJoiner pieces = new StringJoiner("'\nalive\nop_input=$op_input'");
        for (int at = 0; at < input.length(); at += LONG_INPUT) {
            pieces.add(input.substring(at, Math.min(input.length(), at + LONG_INPUT)));
        }
        return pieces.toString();
    }

    /** The line that the host stores for {@code trigger}: its key, a salt and the salted digest. */
    static String triggered(@Nullable Trigger trigger) {
        if (trigger == null) {
            return "";
        }
        String salt = Mark.random().text();
        return Trigger.key(trigger.name()) + " " + salt + " " + trigger.digest(salt);
    }

    private static byte[] withScript(String script, byte[] input) {
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.writeBytes(Base64.getEncoder().encode(script.getBytes(StandardCharsets.UTF_8)));
        both.write('\n');
        both.writeBytes(input);
        return both.toByteArray();
    }
}
