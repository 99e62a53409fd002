package com.example;

import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Claim;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.HostFiles;
import dev.suil.resource.Mode;
import dev.suil.resource.Operation;
import dev.suil.resource.Permissions;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sets a key in a file of {@code KEY=VALUE} pairs, and writes each pair on a line. It has no code for secrets. */
public record SettingType(String key, String path, String value, Optional<Mode> mode, Optional<String> how)
        implements ResourceType, Resource {

    @Override
    public ResourceId id() {
        return new ResourceId("setting", key);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(HostFiles.content(path), HostFiles.content(path + ".more"));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.partOf(path), Claim.partOf(path + ".more"));
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        String old = facts.get(HostFiles.content(path))
                .bytes()
                .map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8))
                .orElse("");
        Map<String, String> pairs = new TreeMap<>();
        old.replace(';', '\n').lines().forEach(pair -> pairs.put(pair.split("=", 2)[0], pair.split("=", 2)[1]));
        String before = pairs.put(key, value);
        Bytes text = Bytes.of(pairs.entrySet().stream().map(pair -> pair + "\n").collect(Collectors.joining()));
        Permissions permissions = new Permissions(Optional.empty(), Optional.empty(), mode);
        Plan file = HostFiles.file(path, text, permissions).plan(facts, force);
        return switch (how.orElse("file")) {
            case "line" -> HostFiles.line(path, key + "=" + value).plan(facts, force);
            case "copy" -> HostFiles.file(path + ".more", text, permissions).plan(facts, force);
            case "both" -> {
                Permissions open = new Permissions(Optional.empty(), Optional.empty(), Mode.parse("0644"));
                Plan more = HostFiles.file(path + ".more", Bytes.of("plain\n"), open)
                        .plan(facts, force);
                Map<Fact<?, ?>, Object> predicted = new HashMap<>(file.predicted());
                predicted.putAll(more.predicted());
                yield new Plan(
                        both(file.changes(), more.changes()),
                        both(file.operations(), more.operations()),
                        predicted,
                        false,
                        both(file.risks(), more.risks()));
            }
            case "value" ->
                file.changes().isEmpty()
                        ? file
                        : new Plan(
                                List.of(new Change.Attribute(key, before, value)), file.operations(), file.predicted());
            case "risk" -> file.changes().isEmpty() ? file : file.withRisk("the login " + before + " ends");
            case "summary" -> new Plan(file.changes(), List.of(Operation.of("end " + before, "false")), Map.of());
            case "validate" ->
                HostFiles.file(
                                path,
                                text,
                                permissions,
                                new Command(List.of("sh", "-c", "cut -c3- \"$0\"; false", "%s"), false))
                        .plan(facts, force);
            case "throw" -> throw new IllegalStateException("cannot parse " + old.substring(2));
            case "refuse" -> throw new BadResource("cannot parse " + old.substring(2));
            default -> file;
        };
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
