package dev.suil.internal.binding;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts data with jackson-databind. Loaded only when it is needed, so that other types work without that jar. */
final class BeanBinding {

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private BeanBinding() {}

    /**
     * Converts {@code plain}, which is {@code value} in maps and lists. If that fails, the result is empty, and a field
     * that is the cause gets a problem. Jackson's message is not shown, because it may contain the value.
     */
    static Optional<Object> bind(@Nullable Object plain, Type type, Value value, KeyPath path, Problems problems) {
        try {
            return Optional.ofNullable(MAPPER.convertValue(plain, MAPPER.constructType(type)));
        } catch (IllegalArgumentException e) {
            if (e.getCause() instanceof JsonMappingException cause
                    && !cause.getPath().isEmpty()) {
                problems.add(ofField(cause, value, path));
            }
            return Optional.empty();
        }
    }

    private static Problem ofField(JsonMappingException cause, Value whole, KeyPath start) {
        Value value = whole;
        KeyPath path = start;
        for (JsonMappingException.Reference step : cause.getPath()) {
            String key = step.getFieldName();
            if (key != null) {
                path = path.child(key);
                value = value instanceof Mapping mapping
                        ? Objects.requireNonNullElse(mapping.entries().get(key), value)
                        : value;
            } else if (value instanceof Sequence list
                    && step.getIndex() >= 0
                    && step.getIndex() < list.items().size()) {
                value = list.items().get(step.getIndex());
            }
        }
        String message = Messages.text("BeanBinding.refused");
        String hint = null;
        if (cause instanceof UnrecognizedPropertyException unknown) {
            List<String> known = Objects.requireNonNullElse(unknown.getKnownPropertyIds(), List.of()).stream()
                    .map(String::valueOf)
                    .toList();
            message = Messages.text("ModulesFile.unknownKey", unknown.getPropertyName());
            hint = Suggest.hint(unknown.getPropertyName(), known);
        } else if (cause instanceof InvalidDefinitionException invalid && invalid.getType() != null) {
            message = Messages.text(
                    "BeanBinding.unsupported", invalid.getType().getRawClass().getSimpleName());
            hint = Messages.text("BeanBinding.unsupportedHint");
        } else if (cause instanceof MismatchedInputException wrong && wrong.getTargetType() != null) {
            message = Messages.text(
                    "Binder.expected",
                    Messages.text("Binder.valid", wrong.getTargetType().getSimpleName()));
        }
        return Problem.of(ProblemCode.MODULE_CONFIG, value.origin(), message)
                .withPath(path)
                .withHint(hint);
    }
}
