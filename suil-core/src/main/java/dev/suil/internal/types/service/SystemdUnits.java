package dev.suil.internal.types.service;

import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads systemd units by full name, such as {@code nginx.service}. One {@code systemctl show} reads all of them. */
public final class SystemdUnits extends BuiltInSource<String, SystemdUnit> {

    public static final SystemdUnits INSTANCE = new SystemdUnits();

    private SystemdUnits() {
        super("service.systemd");
    }

    /** The fact for the unit with this full name. */
    public static Fact<String, SystemdUnit> of(String unit) {
        return new Fact<>(INSTANCE, unit);
    }

    /** Predicts the missing units after a package is installed, since it may contain them. */
    public static Map<Fact<?, ?>, Object> unsettled(Facts facts) {
        Map<Fact<?, ?>, Object> unsettled = new HashMap<>();
        for (Fact<?, ?> fact : facts.all()) {
            if (fact.source() == INSTANCE && SystemdUnit.NOT_FOUND.equals(facts.get(fact))) {
                unsettled.put(fact, SystemdUnit.TO_COME);
            }
        }
        return unsettled;
    }

    @Override
    public String script(List<String> keys) {
        return "set -- " + Sh.words(keys) + "\n" + UnitHealth.JUDGE
                + Bundled.script(SystemdUnits.class, "systemd-units.sh");
    }

    /** Parses the judge's lines, then {@code Name=value} lines and an empty line for each of {@code keys}. */
    @Override
    public Map<String, SystemdUnit> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<String, SystemdUnit> units = new LinkedHashMap<>();
        Map<String, List<UnitHealth>> health = new HashMap<>();
        for (String key : keys) {
            Map<String, String> properties = new HashMap<>();
            for (String line = answer.next(); !line.isEmpty(); line = answer.next()) {
                int equals = line.indexOf('=');
                String[] judged = line.split("\\|", -1);
                if (line.equals("not-running")) {
                    throw new FactException(Messages.text("SystemdUnits.notRunning", String.join(", ", keys)));
                } else if (judged.length == 8 && judged[0].equals("unit")) {
                    health.computeIfAbsent(judged[1], any -> new ArrayList<>())
                            .add(new UnitHealth(judged[2], judged[3], judged[4]));
                } else if (equals < 0) {
                    throw answer.wrong();
                } else {
                    properties.put(line.substring(0, equals), line.substring(equals + 1));
                }
            }
            if (!properties.containsKey("LoadState") || !properties.containsKey("ActiveState")) {
                throw answer.wrong();
            }
            units.put(
                    key,
                    new SystemdUnit(
                            properties.getOrDefault("LoadState", ""),
                            properties.getOrDefault("ActiveState", ""),
                            properties.getOrDefault("SubState", ""),
                            properties.getOrDefault("UnitFileState", ""),
                            "not-found".equals(properties.get("LoadState"))
                                    ? List.of()
                                    : List.copyOf(health.getOrDefault(key, List.of()))));
        }
        answer.end();
        return units;
    }

    @Override
    public boolean isKnown(SystemdUnit unit) {
        return !unit.equals(SystemdUnit.TO_COME);
    }

    @Override
    public Object shown(SystemdUnit unit) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("load", unit.load());
        shown.put("active", unit.active());
        shown.put("sub", unit.sub());
        shown.put("file", unit.file());
        return shown;
    }
}
