package dev.suil.internal.importer.playbook;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.YamlWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Puts what the uses of one module read into the data. Defaults go into the module, and what a play gives goes to its hosts.
 *
 * @param owners the imported module that has a default, by the default's place
 */
record ModuleData(String name, List<DraftModule> uses, Map<Origin, String> owners) {

    /** Lets the next draft write into {@code module.yaml} what has several values in one use. */
    static void inlineAmbiguous(DraftModule use) {
        Map<String, Set<Object>> given = new HashMap<>();
        Map<String, Set<Object>> defaults = new HashMap<>();
        BiFunction<Map<String, Set<Object>>, String, Set<Object>> of =
                (all, name) -> all.computeIfAbsent(name, any -> new HashSet<>());
        own(use).forEach((name, one) -> of.apply(defaults, name).add(Optional.of(one.value())));
        for (DraftVariable read : use.reads()) {
            DataInput input = read.input();
            if (input != null) {
                of.apply(given, read.name())
                        .add(Optional.ofNullable(input.given()).map(Assignment::value));
                of.apply(defaults, read.name())
                        .add(Optional.ofNullable(input.fallback()).map(Assignment::value));
            }
        }
        given.forEach(
                (name, values) -> use.use.inputs().inlinedValues.addAll(values.size() > 1 ? List.of(name) : List.of()));
        defaults.forEach((name, values) ->
                use.use.inputs().inlinedDefaults.addAll(values.size() > 1 ? List.of(name) : List.of()));
    }

    private static Map<String, Assignment> own(DraftModule use) {
        Map<String, Assignment> all = new LinkedHashMap<>();
        use.defaults.forEach(one -> all.put(one.name(), one));
        return all;
    }

    /** The defaults of its own role that the data holds. */
    static Map<String, Assignment> stored(List<DraftModule> uses) {
        Map<String, Assignment> all = new LinkedHashMap<>();
        uses.forEach(use -> own(use).forEach(all::putIfAbsent));
        all.values()
                .removeIf(one -> !one.isPlain()
                        || uses.get(0).use.inputs().inlinedDefaults.contains(one.name()));
        return all;
    }

    private static Map<String, DataInput> inputs(DraftModule use) {
        Map<String, DataInput> all = new TreeMap<>();
        use.reads()
                .forEach(read -> Stream.ofNullable(read.input()).forEach(input -> all.putIfAbsent(read.name(), input)));
        return all;
    }

    private static Optional<Assignment> storedDefault(DataInput input) {
        return Optional.ofNullable(input.fallback()).filter(any -> input.isStored());
    }

    /** The defaults of other roles that all uses see alike. */
    private Map<String, Assignment> foreign() {
        Map<String, Set<Optional<Origin>>> places = new HashMap<>();
        Map<String, Assignment> all = new TreeMap<>();
        uses.forEach(use -> inputs(use).forEach((variable, input) -> {
            places.computeIfAbsent(variable, any -> new HashSet<>())
                    .add(storedDefault(input).map(Assignment::place));
            storedDefault(input).ifPresent(one -> all.put(variable, one));
        }));
        all.keySet().removeAll(stored(uses).keySet());
        all.keySet()
                .removeIf(variable -> places.getOrDefault(variable, Set.of()).size() > 1);
        return all;
    }

    private Optional<Reference> reference(Assignment foreign) {
        return Optional.ofNullable(owners.get(foreign.place()))
                .filter(owner -> !owner.equals(name))
                .map(owner -> DataInput.reference("{" + KeyPath.of(owner, foreign.name()) + "}", foreign.place()));
    }

    String defaults() {
        DefaultsFile file = new DefaultsFile(uses.get(0).play.draft);
        Map<String, Assignment> stored = stored(uses);
        for (Path source : uses.stream()
                .flatMap(use -> use.defaultFiles.stream())
                .distinct()
                .toList()) {
            try {
                file.add(source, stored);
            } catch (GapException e) {
                // The module has a gap for this file.
            }
        }
        foreign()
                .forEach((variable, one) -> file.add(
                        variable,
                        reference(one)
                                .<Object>map(to -> new YamlWriter.AsWritten(YamlWriter.fragment(to)))
                                .orElse(one.value()),
                        reference(one).isPresent()
                                ? Messages.text("ModuleData.referred")
                                : Messages.text("ModuleData.copied", one.place().file())));
        return file.text(name);
    }

    /** The values that one of them gets from its play, or from the role that depends on it. */
    Map<String, Written> given(DraftModule use, Assignment.Giver giver) {
        Map<String, Written> values = new LinkedHashMap<>();
        inputs(use).forEach((variable, input) -> {
            Assignment given = input.given();
            if (given != null && given.giver() == giver && !use.play.draft.shared.isShared(given)) {
                input.written(name).ifPresent(value -> values.put(variable, value));
            }
        });
        return values;
    }

    /** The defaults that this use sees and others do not, unless the host has a value. */
    Map<String, Written> defaults(DraftModule use, ImportedHost host) {
        Map<String, Assignment> inFile = stored(uses);
        inFile.putAll(foreign());
        ArrayEntries.Builder<Written> values = new ArrayEntries.Builder<>();
        inputs(use)
                .forEach((variable, input) -> storedDefault(input)
                        .filter(one ->
                                input.given() == null && !host.variables().containsKey(variable))
                        .filter(one -> !inFile.containsKey(variable)
                                || !inFile.get(variable).value().equals(one.value()))
                        .ifPresent(one -> values.add(
                                variable,
                                one.place(),
                                reference(one).<Written>map(to -> to).orElse(Objects.requireNonNull(one.written())))));
        Entries<Written> all = values.build();
        return all.isEmpty() ? Map.of() : Map.of(RoleDefaults.OF_PLAY, Contents.mapping(all, all.keyOrigin(0)));
    }
}
