package dev.suil.internal.module.yaml;

import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.config.ConfigSchema;
import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.data.WrittenNumber;
import dev.suil.internal.template.PlainValues;
import dev.suil.internal.template.Templates;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds what a module's templates make of a configuration, but their author hardly expects. Thread-safe. */
final class Surprises {

    private static final Pattern NUMBER = Pattern.compile("0|-?[1-9]\\d*");

    private final ModuleFolder folder;
    private final Templates templates;

    private @Nullable List<Map.Entry<String, Problem>> unsupplied;
    /** The values that the module itself brings. */
    private final List<Value> own = new ArrayList<>();

    private final boolean defaults;

    private @Nullable Mapping last;
    private List<Problem> found = List.of();

    /** Declares the module without a host. */
    interface Trial {
        void run(Set<String> numberKeys, Consumer<Problem> warnings);
    }

    Surprises(ModuleFolder folder, Templates templates, ModuleYaml yaml, @Nullable ConfigSchema schema) {
        this.folder = folder;
        this.templates = templates;
        this.defaults = schema != null
                && schema.tree().findValues("default").stream().anyMatch(value -> BareWords.is(value.asText()));
        yaml.allVars().forEach(one -> own.add(one.value()));
        YamlItem.written(yaml.items()).forEach(own::add);
    }

    /** The names of Ansible that are not {@code known} as keys or variables either. */
    synchronized List<Problem> unsupplied(Predicate<String> known) {
        if (unsupplied == null) {
            try {
                unsupplied = templates.unsupplied(folder.names("templates"));
            } catch (IOException e) {
                unsupplied = List.of(); // loading the module reports it
            }
        }
        return unsupplied.stream()
                .filter(one -> !known.test(one.getKey()))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }

    /** The warnings of a trial. It runs only if there is a value that can surprise. */
    synchronized List<Problem> of(Mapping configuration, Trial trial) {
        Set<String> numberKeys = new HashSet<>();
        boolean suspicious = isSuspicious(configuration, numberKeys)
                || !Collections.disjoint(configuration.entries().keys(), ModuleScope.RESERVED);
        for (Value value : own) {
            suspicious |= isSuspicious(value, numberKeys);
        }
        if (!suspicious && !defaults) {
            return List.of();
        }
        if (last == null || !LastResults.same(last, configuration)) {
            Set<Problem> warnings = new LinkedHashSet<>();
            try {
                trial.run(numberKeys, warnings::add);
            } catch (SuilException e) {
                // declaring the module reports it
            }

            last = configuration;
            found = List.copyOf(warnings);
        }
        return found;
    }

    private boolean isSuspicious(Value value, Set<String> numberKeys) {
        boolean suspicious = false;
        if (value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                String key = mapping.entries().key(i);
                suspicious |= isSuspicious(mapping.entries().value(i), numberKeys);
                if (NUMBER.matcher(key).matches()) {
                    suspicious |= numberKeys.add(key);
                }
            }
        } else if (value instanceof Sequence list) {
            for (Value item : list.items()) {
                suspicious |= isSuspicious(item, numberKeys);
            }
        } else if (value instanceof Scalar scalar) {
            return scalar.word()
                    || scalar.type() != Scalar.Type.TEXT
                            && PlainValues.of(scalar, Secret::digest) instanceof WrittenNumber;
        }
        return suspicious;
    }
}
