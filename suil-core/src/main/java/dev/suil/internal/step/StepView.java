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
public final class StepView implements Step {

    private static final Pattern PLACE = Pattern.compile("(.*):(\\d{1,9}):(\\d{1,9})", Pattern.DOTALL);

    private final PlanRow row;

    public StepView(PlanRow row) {
        this.row = row;
    }

    public static List<Step> of(List<PlanRow> rows) {
        return rows.stream().<Step>map(StepView::new).toList();
    }

    private record DetailView(ChangeRow row) implements Detail {
        @Override
        public String what() {
            return row.what();
        }

        @Override
        public Optional<String> from() {
            return Optional.ofNullable(row.from());
        }

        @Override
        public Optional<String> to() {
            return Optional.ofNullable(row.to());
        }

        @Override
        public Optional<String> diff() {
            return Optional.ofNullable(row.diff());
        }

        @Override
        public boolean secret() {
            return row.secret();
        }

        @JsonValue
        Map<String, @Nullable Object> toJava() {
            return row.toJava();
        }

        @Override
        public String toString() {
            return toJava().toString();
        }
    }

    @Override
    public String module() {
        return row.step().module();
    }

    @Override
    public ResourceId id() {
        String id = row.step().resource();
        int space = id.indexOf(' ');
        return space < 0 ? new ResourceId(id, "") : new ResourceId(id.substring(0, space), id.substring(space + 1));
    }

    @Override
    public Optional<String> title() {
        return Optional.ofNullable(row.title());
    }

    @Override
    public Optional<Origin> place() {
        return Optional.ofNullable(row.place()).map(place -> {
            Matcher parts = PLACE.matcher(place);
            return parts.matches()
                    ? new Origin(parts.group(1), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)))
                    : Origin.file(place);
        });
    }

    @Override
    public Kind kind() {
        return row.step().kind();
    }

    @Override
    public boolean undecided() {
        return row.step().certainty() != StepSummary.Certainty.CERTAIN;
    }

    @Override
    public List<Detail> changes() {
        return row.changes().stream()
                .<Detail>map(one -> new DetailView(one.withOnly(one.diff()).withPreview(one.preview())))
                .toList();
    }

    @Override
    public List<String> operations() {
        return row.operations();
    }

    @Override
    public List<Access> accessGiven() {
        return access(AccessChange.Effect.BEGINS);
    }

    @Override
    public List<Access> accessEnded() {
        return access(AccessChange.Effect.ENDS);
    }

    @Override
    public List<Access> accessChanged() {
        return access(AccessChange.Effect.CHANGES);
    }

    private List<Access> access(AccessChange.Effect effect) {
        return row.step().access().stream()
                .filter(one -> one.effect() == effect)
                .<Access>map(one -> new StatedAccess(one.way(), one.who(), one.what()))
                .toList();
    }

    @Override
    public List<String> risks() {
        return row.step().risks();
    }

    @Override
    public Optional<Outcome> outcome() {
        return Optional.ofNullable(row.step().outcome());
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
        outcome().ifPresent(outcome -> json.put("outcome", outcome.toString()));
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
