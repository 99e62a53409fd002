package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.data.Origin;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.plan.Step;
import dev.suil.resource.Access;
import dev.suil.resource.ResourceId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A row as the API shows it. */
public record StepView(
        String module,
        ResourceId id,
        Optional<String> title,
        Optional<Origin> place,
        Kind kind,
        boolean undecided,
        List<Detail> changes,
        List<String> operations,
        List<Access> accessGiven,
        List<Access> accessEnded,
        List<Access> accessChanged,
        List<String> risks,
        Optional<Outcome> outcome,
        PlanRow row)
        implements Step {
    private static final Pattern PLACE = Pattern.compile("(.*):(\\d{1,9}):(\\d{1,9})", Pattern.DOTALL);

    public static Step of(PlanRow row) {
        StepSummary step = row.step();
        String[] id = step.resource().split(" ", 2);
        return new StepView(
                step.module(),
                new ResourceId(id[0], id.length == 1 ? "" : id[1]),
                Optional.ofNullable(row.title()),
                Optional.ofNullable(row.place()).map(StepView::origin),
                step.kind(),
                row.undecided(),
                row.changes().stream().map(DetailView::of).toList(),
                row.operations(),
                access(step, AccessChange.Effect.BEGINS),
                access(step, AccessChange.Effect.ENDS),
                access(step, AccessChange.Effect.CHANGES),
                step.risks(),
                Optional.ofNullable(step.outcome()),
                row);
    }

    public static List<Step> of(List<PlanRow> rows) {
        return rows.stream().map(StepView::of).toList();
    }

    private record DetailView(
            String what,
            Optional<String> from,
            Optional<String> to,
            Optional<String> diff,
            boolean secret,
            @JsonValue Map<String, @Nullable Object> json)
            implements Detail {
        static Detail of(ChangeRow change) {
            ChangeRow row = change.stored();
            return new DetailView(
                    row.what(),
                    Optional.ofNullable(row.from()),
                    Optional.ofNullable(row.to()),
                    Optional.ofNullable(row.diff()),
                    row.secret(),
                    row.toJava());
        }

        @Override
        public String toString() {
            return json.toString();
        }
    }

    private static Origin origin(String place) {
        Matcher parts = PLACE.matcher(place);
        return parts.matches()
                ? new Origin(parts.group(1), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)))
                : Origin.file(place);
    }

    private static List<Access> access(StepSummary step, AccessChange.Effect effect) {
        return step.access().stream()
                .filter(one -> one.effect() == effect)
                .<Access>map(one -> new StatedAccess(one.way(), one.who(), one.what()))
                .toList();
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("module", module());
        json.putAll(row.toJava());
        json.put("kind", kind().toString());
        json.putAll(
                JsonTrees.object(out -> RecordJson.field("access", row.step().access(), out)));
        json.put("risks", risks());
        outcome.ifPresent(known -> json.put("outcome", known.toString()));
        return json;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StepView that && toJava().equals(that.toJava());
    }

    @Override
    public int hashCode() {
        return row.step().resource().hashCode();
    }

    @Override
    public String toString() {
        return Titles.beside(row.step().resource(), row.title());
    }
}
