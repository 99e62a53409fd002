package dev.suil.internal.resolve.lookup;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.provenance.LookupAnswer;
import dev.suil.internal.resolve.provenance.LookupAnswer.Reason;
import dev.suil.internal.resolve.provenance.LookupAnswer.Skip;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Glob;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.LookupMarker.FormatPart;
import dev.suil.internal.support.data.LookupMarker.Ip;
import dev.suil.internal.support.data.LookupMarker.Literal;
import dev.suil.internal.support.data.LookupMarker.Placeholder;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a lookup on one node.
 *
 * @param values the values to insert; empty if the node has none
 * @param refused values that cannot be looked up
 * @param facts the saved facts that the lookup has read, also those without a value
 */
record LookupResult(SeenNode node, List<Value> values, List<Refused> refused, List<SuppliedFact> facts) {

    /** A value that cannot be looked up. */
    record Refused(ProblemCode code, String message, Origin origin, String hint) {}

    /** Reads the field or the fact of {@code marker} on {@code node}. */
    static LookupResult on(SeenNode node, LookupMarker marker) {
        List<Value> values = new ArrayList<>();
        List<Refused> refused = new ArrayList<>();
        List<SuppliedFact> facts = new ArrayList<>();
        Written value = read(node, marker, refused, facts);
        if (value != null) {
            for (Written item : Contents.items(value)) {
                add(node, marker, item, values, refused);
            }
        }
        return new LookupResult(node, List.copyOf(values), List.copyOf(refused), List.copyOf(facts));
    }

    private static @Nullable Written read(
            SeenNode node, LookupMarker marker, List<Refused> refused, List<SuppliedFact> facts) {
        if (marker.fact()) {
            SuppliedFact fact = node.fact(marker.field()).orElse(null);
            if (fact == null) {
                return null;
            }
            facts.add(fact);
            if (fact.isUnknown()) {
                return UnknownFact.of(fact.path(), fact.node(), fact.place().file());
            }
            Optional<Refused> refusal = refusal(fact);
            refusal.ifPresent(refused::add);
            return refusal.isPresent() ? null : fact.value();
        }
        Written value = at(node, marker.field(), refused);
        if (value == null || !holdsMarker(value)) {
            return value;
        }
        List<Written> items = new ArrayList<>();
        for (Written item : Contents.items(value)) {
            if (!(item instanceof LookupMarker inner)) {
                items.add(item);
            } else if (!inner.fact() || inner.self() != LookupMarker.Self.ONLY) {
                refused.add(nested(value, marker.field()));
                return new Sequence(List.of(), value.origin());
            } else if (Lookups.filtered(node, inner, Glob.of(inner.nodes())) == null) {
                // A node's own fact needs no other node, so this cannot be a cycle.
                LookupResult own = on(node, inner);
                items.addAll(own.values());
                refused.addAll(own.refused());
                facts.addAll(own.facts());
                if (!inner.optional() && own.isEmpty()) {
                    refused.add(new Refused(
                            ProblemCode.LOOKUP_EMPTY,
                            Messages.text("LookupResult.noOwnFact", node.name(), inner.field()),
                            inner.origin(),
                            Messages.text("LookupResult.noOwnFactHint", node.name())));
                }
            }
        }
        return Contents.list(items, value.origin());
    }

    /** Whether it is certain that the node has no value. */
    private boolean isEmpty() {
        return values.isEmpty() && refused.isEmpty();
    }

    private static Optional<Refused> refusal(SuppliedFact fact) {
        if (fact.state() == SuppliedFact.State.SECRET) {
            return Optional.of(new Refused(
                    ProblemCode.LOOKUP_BAD_VALUE,
                    Messages.text("LookupResult.secretFact", fact.path()),
                    fact.place(),
                    Messages.text("LookupResult.secretFactHint")));
        } else if (fact.state() == SuppliedFact.State.UNDECLARED) {
            return Optional.of(new Refused(
                    ProblemCode.LOOKUP_BAD_KEY,
                    Messages.text("LookupReader.notFact", fact.path()),
                    fact.place(),
                    Messages.text("LookupReader.factHint")));
        }
        return Stream.ofNullable(fact.value())
                .flatMap(value -> Contents.items(value).stream())
                .filter(item -> item instanceof Scalar || item instanceof Secret)
                .flatMap(item -> fact.objection(item instanceof Scalar scalar ? scalar.text() : "!ENC").stream())
                .findFirst()
                .map(why -> new Refused(
                        ProblemCode.LOOKUP_BAD_VALUE,
                        why,
                        fact.place(),
                        Messages.text("LookupResult.refusedFactHint", fact.node())));
    }

    private static void add(
            SeenNode node, LookupMarker marker, Written item, List<Value> values, List<Refused> refused) {
        if (item instanceof Scalar unknown && UnknownFact.is(unknown)) {
            values.add(unknown(node, marker, unknown));
        } else if (item instanceof Scalar || item instanceof Secret) {
            if (skipped(item, marker) == null) {
                values.add(formatted(marker.format(), (Value) item, node));
            }
        } else {
            refused.add(new Refused(
                    ProblemCode.LOOKUP_BAD_VALUE,
                    Messages.text("LookupResult.unsupportedValue", marker.field(), Kinds.one(item), node.name()),
                    item.origin(),
                    Messages.text("Lookups.innerFieldHint")));
        }
    }

    /** Lookups that can find different values give different unknowns. */
    private static Value unknown(SeenNode node, LookupMarker marker, Scalar fact) {
        Scalar value = marker.ip() == Ip.ANY ? fact : UnknownFact.noted(fact, marker.ip() == Ip.V4 ? "v4" : "v6");
        List<FormatPart> format = marker.format();
        Value text = formatted(format, value, node);
        return format == null || format.contains(Placeholder.VALUE)
                ? text
                : Scalar.text(text + value.text().replace("<", "<for each "), value.origin());
    }

    /** Returns why a single value is left out; null if it is used. */
    private static @Nullable Reason skipped(Written item, LookupMarker marker) {
        if (item instanceof Scalar scalar) {
            return scalar.isNull() || scalar.text().isEmpty()
                    ? Reason.EMPTY
                    : IpLiteral.is(scalar.text(), marker.ip()) ? null : Reason.IP;
        }
        return item instanceof Secret && marker.ip() != Ip.ANY ? Reason.IP : null;
    }

    /** Returns this result as part of an explanation, including which values were skipped and why. */
    LookupAnswer answer(LookupMarker marker) {
        List<Skip> skips = new ArrayList<>();
        Written value = read(node, marker, new ArrayList<>(), new ArrayList<>());
        if (facts.stream().anyMatch(SuppliedFact::isUnknown)) {
            skips.add(new Skip(Reason.UNKNOWN, null));
        } else if (value == null) {
            skips.add(new Skip(Reason.NOT_SET, null));
        } else {
            for (Written item : Contents.items(value)) {
                Reason reason = skipped(item, marker);
                if (reason != null) {
                    skips.add(new Skip(reason, item.origin()));
                }
            }
            if (skips.isEmpty() && values.isEmpty()) {
                skips.add(new Skip(Reason.EMPTY, value.origin()));
            }
        }
        return new LookupAnswer(
                node.name(), values.stream().filter(one -> !UnknownFact.is(one)).toList(), skips);
    }

    private static @Nullable Written at(SeenNode node, KeyPath field, List<Refused> refused) {
        Written here = node.data().get(field.segments().get(0));
        for (String segment : field.segments().subList(1, field.segments().size())) {
            if (here != null && holdsMarker(here)) {
                refused.add(nested(here, field));
                return null;
            }
            here = Contents.child(here, segment);
        }
        return here;
    }

    private static boolean holdsMarker(Written value) {
        return !(value instanceof Value)
                && Contents.entries(value) == null
                && Contents.items(value).stream().anyMatch(LookupMarker.class::isInstance);
    }

    private static Refused nested(Written value, KeyPath field) {
        return new Refused(
                ProblemCode.LOOKUP_NESTED,
                Messages.text("LookupResult.nestedLookup", field),
                value.origin(),
                Messages.text("Lookups.nestedLookupHint"));
    }

    /** Without a format, the value keeps its type. With a format, a secret makes the whole string a secret. */
    private static Value formatted(@Nullable List<FormatPart> format, Value value, SeenNode node) {
        if (format == null) {
            return value;
        }
        return value instanceof Secret secret ? secret(format, secret, node) : text(format, (Scalar) value, node);
    }

    private static Value text(List<FormatPart> format, Scalar value, SeenNode node) {
        StringBuilder text = new StringBuilder();
        for (FormatPart part : format) {
            text.append(plain(part, value.text(), node));
        }
        return Scalar.text(text.toString(), value.origin());
    }

    private static Value secret(List<FormatPart> format, Secret value, SeenNode node) {
        if (!format.contains(Placeholder.VALUE)) {
            return text(format, Scalar.text("", value.origin()), node);
        }
        List<SecretValue.Part> parts = new ArrayList<>();
        for (FormatPart part : format) {
            if (part == Placeholder.VALUE) {
                parts.addAll(SecretValue.parts(value));
            } else {
                parts.add(new SecretValue.Plain(plain(part, "", node)));
            }
        }
        return new SecretValue(parts, value.origin());
    }

    private static String plain(FormatPart part, String value, SeenNode node) {
        if (part instanceof Literal literal) {
            return literal.text();
        }
        return switch ((Placeholder) part) {
            case VALUE -> value;
            case NODE -> node.name();
            case ROLE -> node.role();
        };
    }
}
