package dev.suil.module;

import dev.suil.internal.support.text.Messages;
import java.util.List;

/**
 * The systems that a module is made for: {@code supports} in {@code module.yaml}. Another system of a listed family
 * gets a warning. A system of another family gets an error.
 *
 * <pre>{@code Supports.of("debian/13", "ubuntu/24.04", "redhat").needing("version")}</pre>
 *
 * @param systems each a family or a distribution, optionally with {@code /} and a release; empty for all systems
 * @param othersMayWork true if other families get only a warning too
 * @param needs the keys of the module's data that must be set on a system that is not listed
 * @param optional the required modules that are left out, with a warning, on a family that they do not list
 */
public record Supports(List<String> systems, boolean othersMayWork, List<String> needs, List<String> optional) {

    /** For a module that does not name any system. */
    public static final Supports ALL = new Supports(List.of(), true, List.of(), List.of());

    /** @throws IllegalArgumentException if a system is not written as {@code NAME} or {@code NAME/RELEASE} */
    public Supports {
        systems = List.copyOf(systems);
        needs = List.copyOf(needs);
        optional = List.copyOf(optional);
        for (String system : systems) {
            if (!system.matches("[a-z0-9._+~-]+(/[A-Za-z0-9._+~-]+)?")) {
                throw new IllegalArgumentException(Messages.text("Supports.invalidSystem", system));
            }
        }
    }

    /** These systems, such as {@code debian}, {@code ubuntu/24.04} or {@code redhat/9}. */
    public static Supports of(String... systems) {
        return new Supports(List.of(systems), false, List.of(), List.of());
    }

    /** Returns a copy that gives other families a warning instead of an error. */
    public Supports warningOthers() {
        return new Supports(systems, true, needs, optional);
    }

    /** Returns a copy that requires these keys of the module's data on a system that is not listed. */
    public Supports needing(String... keys) {
        return new Supports(systems, othersMayWork, List.of(keys), optional);
    }
}
