package dev.suil.internal.plan.risk;

import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFacts;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.types.contract.FilePrivacy;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.Mode;
import dev.suil.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the output of command facts that goes into private files, and into no other. It may be a secret of the host.
 * The commands of ready modules print none.
 */
public final class PrivateFacts {

    /** A shorter value is also a part of other text. */
    private static final int SHORTEST = 6;

    private static final int LARGEST_FILE = 1 << 20;

    /** One line or string of the fact {@code name}. */
    public record Value(String module, String name, String text) {

        /** What reports show in its place. */
        public String shown() {
            return "<facts." + name + ">";
        }

        @Override
        public String toString() {
            return shown();
        }
    }

    private PrivateFacts() {}

    /**
     * @param named the facts of each module
     * @param files the files of the host, as far as they were read
     */
    public static List<Value> of(
            List<LoadedModule> modules,
            Map<String, Map<String, @Nullable Object>> named,
            List<Desired> desired,
            Facts files) {
        List<Value> values = new ArrayList<>();
        for (LoadedModule module : modules) {
            for (String name : module.isReady()
                    ? List.<String>of()
                    : ModuleFacts.of(module).commandFacts()) {
                strings(named.getOrDefault(module.name(), Map.of()).get(name))
                        .filter(text -> text.length() >= SHORTEST)
                        .forEach(text -> values.add(new Value(module.name(), name, text)));
            }
        }
        if (values.isEmpty()) {
            return values;
        }
        Facts declared = FilePrivacy.declaredModes(Desired.resources(desired));
        Map<Value, Boolean> onlyPrivate = new HashMap<>();
        for (Desired module : desired) {
            List<Value> own = values.stream()
                    .filter(value -> value.module().equals(module.module()))
                    .toList();
            for (Desired.Item item : own.isEmpty() ? List.<Desired.Item>of() : module.resources()) {
                written(item.declared().resource())
                        .ifPresent(file -> own.stream()
                                .filter(value -> file.getValue().contains(value.text()))
                                .forEach(value -> onlyPrivate.merge(
                                        value, isPrivate(file.getKey(), item, declared, files), Boolean::logicalAnd)));
            }
        }
        return values.stream()
                .filter(value -> onlyPrivate.getOrDefault(value, false))
                .toList();
    }

    private static Stream<String> strings(@Nullable Object value) {
        if (value instanceof String text) {
            return text.lines().map(String::strip);
        }
        Collection<?> parts =
                value instanceof Map<?, ?> map ? map.values() : value instanceof List<?> list ? list : List.of();
        return parts.stream().flatMap(PrivateFacts::strings);
    }

    /** The path of a file, and the text that a resource writes to it. */
    private static Optional<Map.Entry<String, String>> written(Resource resource) {
        return EditResource.writtenBy(resource)
                .flatMap(file -> text(file.getValue()).map(text -> Map.entry(file.getKey(), text)));
    }

    private static Optional<String> text(@Nullable Bytes content) {
        return Optional.ofNullable(content)
                .filter(bytes -> bytes.length() <= LARGEST_FILE)
                .map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8));
    }

    private static boolean isPrivate(String path, Desired.Item item, Facts declared, Facts files) {
        int found = item.declared().resource().reads().stream()
                .filter(fact -> fact.key() instanceof FileKey key && key.path().equals(path) && files.has(fact))
                .map(fact -> (FileState) files.get(fact))
                .filter(FileState::isFile)
                .map(FileState::mode)
                .findFirst()
                .orElse(item.hasSecret() ? 0600 : 0644);
        int mode = PathAttributes.of(item.declared().resource()).stream()
                .flatMap(set -> Stream.ofNullable(set.attributes().mode()))
                .map(stated -> new Mode(stated).of(found, false))
                .findFirst()
                .orElse(found);
        return FilePrivacy.isPrivate(path, mode, declared) || FilePrivacy.isPrivate(path, mode, files);
    }
}
