package dev.suil.internal.types.nixos;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The file {@code switch-inhibitors} of a system. NixOS refuses a switch that changes the value of a name that both
 * systems have.
 */
public record SwitchInhibitors(Map<String, String> values) {

    public static final SwitchInhibitors NONE = new SwitchInhibitors(Map.of());

    /** Reads a JSON object of strings. Other text has no inhibitors that suil knows; the switch then decides. */
    public static SwitchInhibitors parse(String json) {
        if (json.isBlank()) {
            return NONE;
        }
        Map<String, String> values = new TreeMap<>();
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME && parser.nextToken() == JsonToken.VALUE_STRING) {
                values.put(parser.currentName(), parser.getText());
            }
        } catch (IOException e) {
            return NONE;
        }
        return new SwitchInhibitors(Map.copyOf(values));
    }

    /** The changes that prevent a switch from the system with the inhibitors {@code running} to this one. */
    List<StepChange> conflicts(SwitchInhibitors running) {
        List<StepChange> changes = new ArrayList<>();
        new TreeMap<>(values).forEach((name, value) -> {
            String old = running.values.getOrDefault(name, value);
            if (!old.equals(value)) {
                changes.add(StepChange.of(Message.of("SwitchInhibitors.change", name), old, value));
            }
        });
        return changes;
    }
}
