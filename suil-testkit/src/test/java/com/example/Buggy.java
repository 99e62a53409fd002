package com.example;

import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.Need;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A type outside suil's packages that throws in the method {@code in}, unless its value is a digest. */
public record Buggy(String name, String in, String value) implements ResourceType, Resource {

    public Buggy {
        reach(in, "new", value);
    }

    public static void reach(String in, String method, String value) {
        if (in.equals(method) && !value.startsWith("sha256:")) {
            throw new ArithmeticException("bad " + value);
        }
    }

    private <T> T at(String method, T result) {
        reach(in, method, value);
        return result;
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return at("resources", List.of(this));
    }

    @Override
    public ResourceId id() {
        return at("id", new ResourceId("buggy", name));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return at("reads", Set.of(new Fact<>(new Source(in), name)));
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        return at("plan", Plan.nothing());
    }

    @Override
    public List<Need> needs() {
        return at("needs", List.of());
    }

    @Override
    public Footprint footprint() {
        return at("footprint", Footprint.NONE);
    }

    @Override
    public Optional<String> contradiction(Resource earlier) {
        return at("contradiction", Optional.empty());
    }

    @Override
    public Optional<Resource> beside(Resource other) {
        return at("beside", Optional.of(this));
    }

    @Override
    public Set<Fact<?, ?>> removes() {
        return at("removes", Set.of());
    }

    @Override
    public List<String> declaredRisks() {
        return at("declaredRisks", List.of());
    }

    @Override
    public List<String> notifies() {
        return at("notifies", List.of());
    }

    private record Source(String in) implements FactSource<String, String> {

        private <T> T at(String method, T result) {
            reach(in, method, "x");
            return result;
        }

        @Override
        public String name() {
            return at("name", "buggy");
        }

        @Override
        public String script(List<String> keys) {
            return at("script", "true");
        }

        @Override
        public Map<String, String> parse(byte[] output, List<String> keys) {
            return at("parse", Map.of(keys.get(0), ""));
        }

        @Override
        public boolean isKnown(String value) {
            return at("isKnown", true);
        }

        @Override
        public boolean dependsOnAnything() {
            return at("dependsOnAnything", false);
        }

        @Override
        public Object shown(String value) {
            return at("shown", value);
        }
    }
}
