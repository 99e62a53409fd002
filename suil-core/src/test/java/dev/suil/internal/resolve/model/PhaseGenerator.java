package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.LIST;
import static dev.suil.internal.resolve.model.Tree.Kind.MAPPING;
import static dev.suil.internal.resolve.model.Tree.Kind.NUMBER;

import dev.suil.internal.resolve.model.PhaseModel.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Generates phases, and nodes that often match their conditions. */
record PhaseGenerator(Dice dice) {

    /**
     * @param computed the phases of another program, in order
     * @param assigned the computed phase of some nodes
     */
    record Rollout(Tree phases, List<Member> nodes, List<String> computed, Map<String, String> assigned) {}

    Rollout rollout() {
        Tree phases = phases();
        List<Member> nodes = Stream.of("db-1", "web-1", "web-2").map(this::node).toList();
        List<String> computed = dice.mostOf("early", "first", "late", "main");
        Map<String, String> assigned =
                computed.isEmpty() ? Map.of() : Map.of(dice.pick(nodes).name(), dice.pick(computed));
        return new Rollout(phases, nodes, computed, assigned);
    }

    private Member node(String name) {
        Tree data = dice.mapping(
                dice.mostOf("app", "web", "os"), module -> dice.mapping(dice.mostOf("on"), key -> value()));
        return new Member(
                name,
                dice.pick("front", "back"),
                Map.of("env", List.of(dice.pick("prod", "test")), "groups", dice.mostOf("eu", "backup")),
                dice.mostOf("app", "web"),
                dice.pick("debian", "redhat"),
                data);
    }

    private Tree value() {
        return switch (dice.below(6)) {
            case 3 -> dice.single(NUMBER, "0", "1");
            case 4 -> dice.secret();
            case 5 -> dice.empty();
            default -> dice.string("yes", "no", "");
        };
    }

    private Tree phases() {
        return dice.list(
                dice.mostOf("first", "second", "main").stream().map(this::phase).toList());
    }

    private Tree phase(String name) {
        List<String> keys = new ArrayList<>(List.of("name"));
        keys.addAll(dice.mostOf("when", dice.pick("parallel", "max_failures"), dice.pick("before", "after")));
        return dice.mapping(keys, key -> switch (key) {
            case "name" -> dice.string(name);
            case "when" -> dice.oneIn(5) ? expression() : selector();
            case "parallel" -> dice.string("1", "4", "101", "1%", "25%", "100%");
            case "max_failures" -> dice.single(NUMBER, "0", "1", "12");
            default ->
                dice.mapping(
                        List.of("on", "command"),
                        part -> part.equals("on") ? selector() : dice.string("drain", "enable"));
        });
    }

    private Tree expression() {
        return dice.string(
                "app.on",
                dice.pick(PhaseModel.EXPRESSIONS.keySet().stream().sorted().toList()));
    }

    private Tree selector() {
        List<String> keys = dice.several(
                1, 2, () -> dice.pick("role", "node", "module", "label.env", "label.groups", "label.site", "field"));
        if (keys.contains("field") && !dice.oneIn(3)) {
            keys.add("equals");
        }
        return dice.mapping(keys, key -> switch (key) {
            case "role" -> anyOf("front", "back");
            case "node" -> anyOf("web*", "*-1", "web-?", "web");
            case "module" -> anyOf("app", "web");
            case "field" -> dice.string("app.on", "web.on");
            case "equals" -> anyOf("yes", "no", "0", "");
            default -> anyOf("prod", "eu", "backup");
        });
    }

    private Tree anyOf(String... choices) {
        return dice.oneIn(2)
                ? dice.list(dice.mostOf(choices).stream().map(dice::string).toList())
                : dice.string(choices);
    }

    /** Phases in which some values are wrong, and some keys are missing or misspelled. */
    Tree damagedPhases() {
        return damaged("", phases());
    }

    private Tree damaged(String key, Tree tree) {
        if (key.equals("equals")) {
            return tree;
        } else if (dice.oneIn(tree.is(LIST, MAPPING) ? 12 : 4)) {
            return dice.oneIn(2)
                    ? wrongString(key)
                    : dice.pick(List.of(dice.empty(), dice.secret(), dice.list(List.of())));
        }
        Tree damaged = tree.map("", this::damaged);
        if (!tree.is(MAPPING) || !dice.oneIn(5)) {
            return damaged;
        }
        Map<String, Tree> entries = new LinkedHashMap<>(damaged.entries());
        String lost = dice.pick(List.copyOf(entries.keySet()));
        entries.remove(lost);
        if (dice.oneIn(2)) {
            entries.put(dice.pick(lost + "x", "label."), dice.string("text"));
        }
        return Tree.mapping(entries, tree.line());
    }

    private Tree wrongString(String key) {
        return switch (key) {
            case "when", "field" -> dice.string(PhaseSyntaxModel.UNFINISHED, "app.on == 1");
            case "parallel", "max_failures" -> dice.string("0", "0%", "101%", "-1", "%", "many");
            default -> dice.string("main", " ");
        };
    }
}
