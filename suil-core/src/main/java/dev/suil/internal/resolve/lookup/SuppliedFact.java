package dev.suil.internal.resolve.lookup;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.text.Messages;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the workspace has saved of a fact that a lookup reads on one node.
 *
 * @param value null if it has none
 * @param read when it was read from the host; the epoch if that is not known
 * @param place the line in its module, or the whole file of facts: a problem would print the host's text at a line
 */
public record SuppliedFact(
        String node, KeyPath path, State state, @Nullable Written value, Instant read, Origin place) {

    private static final Pattern HARMLESS = Pattern.compile("[A-Za-z0-9 +/=:.@_-]{0,8192}");
    private static final String V6 = "[0-9a-fA-F]*+:[0-9a-fA-F]*+:[0-9a-fA-F:.]*+";

    /** An address with a prefix or a mask, two addresses with a dash, or the address that means all. */
    private static final Pattern RANGE = Pattern.compile(String.join(
            "|",
            "(?:[0-9.]++|" + V6 + ")/(?:[0-9.]++|" + V6 + ")",
            "(?:[0-9]++\\.){3}[0-9]++-[0-9.]++",
            V6 + "-" + V6,
            "0++(?:\\.0++){3}",
            "0*+::0*+"));

    public enum State {
        /** It has a value, or never had one. */
        KNOWN,
        NEVER_READ,
        LOST,
        SECRET,
        /** Its module has no such fact. */
        UNDECLARED
    }

    public boolean isUnknown() {
        return state == State.NEVER_READ || state == State.LOST;
    }

    /** Its value, or the items of its list. */
    public List<String> texts() {
        return value == null
                ? List.of()
                : Contents.items(value).stream().map(Object::toString).toList();
    }

    /** Why a host may not supply {@code text}; empty if it may. The reason never quotes it. */
    Optional<String> objection(String text) {
        if (!HARMLESS.matcher(text).matches()) {
            return Optional.of(Messages.text("SuppliedFact.characters", path, node));
        }
        String joined = text.replaceAll(" +", " ").replaceAll(" ?([/-]) ?", "$1");
        return Stream.of((text + " " + joined).split("[ =@]", -1)).anyMatch(RANGE.asMatchPredicate())
                ? Optional.of(Messages.text("SuppliedFact.range", path, node))
                : Optional.empty();
    }
}
