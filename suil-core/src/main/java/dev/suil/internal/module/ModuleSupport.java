package dev.suil.internal.module;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.OsRelease;
import dev.suil.module.Supports;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compares a node's OS with the systems that its modules support. Modules with the same finding share a message. */
public final class ModuleSupport {

    private enum Kind {
        UNTESTED,
        LEFT_OUT,
        REFUSED,
        NEEDS_DATA
    }

    /** @param detail the module that leaves it out, or the missing keys */
    private record Finding(Kind kind, String system, List<String> supported, String detail) {}

    private final Node node;
    private final Map<String, Finding> findings = new LinkedHashMap<>();
    private final Map<String, List<Problem>> failed = new LinkedHashMap<>();

    private ModuleSupport(Node node) {
        this.node = node;
    }

    /** @param os null if it is not known yet; then every module counts as supported */
    public static ModuleSupport of(Node node, @Nullable OsFacts os, List<LoadedModule> modules) {
        ModuleSupport support = new ModuleSupport(node);
        if (os != null) {
            Map<String, Supports> all = new LinkedHashMap<>();
            for (LoadedModule module : modules) {
                try {
                    all.put(module.name(), module.supports());
                } catch (SuilException e) {
                    support.failed.put(module.name(), e.problems());
                }
            }
            all.forEach((name, supports) -> support.judge(name, supports, os, all));
        }
        return support;
    }

    private void judge(String module, Supports supports, OsFacts os, Map<String, Supports> all) {
        List<String> systems = supports.systems();
        if (systems.isEmpty() || systems.stream().anyMatch(system -> matches(system, os))) {
            return;
        }
        boolean related = systems.stream().anyMatch(system -> family(system).equals(os.family()));
        String leftOutBy = related ? null : leftOutBy(module, all);
        List<String> missing = supports.needs().stream()
                .filter(key -> !isSet(module, key))
                .map(key -> module + "." + key)
                .toList();
        String system = (os.distribution() == null ? os.family() : os.distribution()) + "/" + os.release();
        if (leftOutBy != null) {
            findings.put(module, new Finding(Kind.LEFT_OUT, system, systems, leftOutBy));
        } else if (!related && !supports.othersMayWork()) {
            findings.put(module, new Finding(Kind.REFUSED, system, systems, ""));
        } else {
            Kind kind = missing.isEmpty() ? Kind.UNTESTED : Kind.NEEDS_DATA;
            findings.put(module, new Finding(kind, system, systems, String.join(", ", missing)));
        }
    }

    private static boolean matches(String system, OsFacts os) {
        String name = name(system);
        String release = system.substring(name.length());
        // Stored facts may lack the distribution. Its release then tells it from the others of its family.
        boolean named = name.equals(os.family())
                || name.equals(os.distribution())
                || (os.distribution() == null
                        && !release.isEmpty()
                        && family(system).equals(os.family()));
        return named && (release.isEmpty() || release.equals("/" + os.release()) || release.equals("/" + os.major()));
    }

    private static String name(String system) {
        int slash = system.indexOf('/');
        return slash < 0 ? system : system.substring(0, slash);
    }

    private static String family(String system) {
        return OsRelease.family(name(system)).orElse(name(system));
    }

    /** The module that brings {@code module} to the node, if neither the node nor any module insists on it. */
    private @Nullable String leftOutBy(String module, Map<String, Supports> all) {
        String by = null;
        for (NodeModule other : NodeModule.of(node)) {
            if (other.name().equals(module)) {
                by = other.requiredBy();
            } else if (other.requires().contains(module)
                    && !all.getOrDefault(other.name(), Supports.ALL).optional().contains(module)) {
                return null;
            }
        }
        return by;
    }

    private boolean isSet(String module, String key) {
        Value value = node.config(module).map(data -> data.entries().get(key)).orElse(null);
        return value != null && !(value instanceof Scalar scalar && scalar.isNull());
    }

    /** Whether all modules are made for the OS, or are left out on it. */
    public boolean isComplete() {
        return failed.isEmpty() && findings.values().stream().allMatch(finding -> finding.kind() == Kind.LEFT_OUT);
    }

    /** Whether the module is not applied to this node, which is no error. */
    public boolean isLeftOut(String module) {
        Finding finding = findings.get(module);
        return finding != null && finding.kind() == Kind.LEFT_OUT;
    }

    /** Whether {@link #errors} has a message about the module, so that its code need not run. */
    public boolean isRefused(String module) {
        Finding finding = findings.get(module);
        return failed.containsKey(module)
                || (finding != null && (finding.kind() == Kind.REFUSED || finding.kind() == Kind.NEEDS_DATA));
    }

    /** The errors about the modules that {@code included} accepts. */
    public List<Problem> errors(Predicate<String> included) {
        List<Problem> errors = messages(module -> included.test(module) && isRefused(module));
        failed.forEach((module, problems) -> {
            if (included.test(module)) {
                problems.forEach(problem -> errors.add(problem.withNode(node.name())));
            }
        });
        return errors;
    }

    public List<Problem> warnings() {
        return messages(module -> !isRefused(module));
    }

    private List<Problem> messages(Predicate<String> included) {
        Map<Finding, List<String>> modules = new LinkedHashMap<>();
        findings.forEach((module, finding) -> {
            if (included.test(module)) {
                modules.computeIfAbsent(finding, first -> new ArrayList<>()).add(module);
            }
        });
        List<Problem> messages = new ArrayList<>();
        modules.forEach((finding, names) ->
                messages.add(message(finding, String.join(", ", names)).withNode(node.name())));
        return messages;
    }

    private static Problem message(Finding finding, String modules) {
        String system = finding.system();
        String supported = String.join(", ", finding.supported());
        return switch (finding.kind()) {
            case UNTESTED ->
                problem(
                        Messages.text("ModuleSupport.untested", modules, system, supported),
                        Messages.text("ModuleSupport.untestedHint"));
            case LEFT_OUT ->
                problem(
                        Messages.text("ModuleSupport.leftOut", modules, system, supported, finding.detail()),
                        Messages.text("ModuleSupport.leftOutHint"));
            case REFUSED ->
                problem(
                        Messages.text("ModuleSupport.refused", modules, system, supported),
                        Messages.text("ModuleSupport.refusedHint"));
            case NEEDS_DATA ->
                problem(
                        Messages.text("ModuleSupport.needsData", modules, system, supported),
                        Messages.text("ModuleSupport.needsDataHint", finding.detail()));
        };
    }

    private static Problem problem(String message, String hint) {
        return Problem.of(ProblemCode.MODULE_UNSUPPORTED, null, message).withHint(hint);
    }
}
