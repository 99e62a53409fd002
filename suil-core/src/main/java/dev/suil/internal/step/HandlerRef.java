package dev.suil.internal.step;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The name of a handler and of its module. The host stores its pending handlers as {@code module/handler}.
 *
 * @param module the handler's module; for {@code reload X}, {@code restart X} and {@code reboot} the module that
 *     notifies it
 * @param name the declared name, such as {@code rebuild index} or {@code reload nginx}
 */
public record HandlerRef(String module, String name) {

    /** Reads {@code module/handler}; empty if {@code text} has another format. */
    public static Optional<HandlerRef> parse(String text) {
        int slash = text.indexOf('/');
        return slash <= 0 || slash == text.length() - 1
                ? Optional.empty()
                : Optional.of(new HandlerRef(text.substring(0, slash), text.substring(slash + 1)));
    }

    /** The service that a handler of this name reloads or restarts; null for other handlers. */
    public static @Nullable String service(String name) {
        String service = name.replaceFirst("^(reload|restart) ", "").strip();
        return service.equals(name) ? null : service.replaceFirst("\\.service$", "");
    }

    /** Whether {@code other} is unnecessary if {@code handler} runs: a restart also does what a reload would do. */
    public static boolean covers(String handler, String other) {
        String service = service(handler);
        return service != null
                && service.equals(service(other))
                && (handler.startsWith("restart ") || !other.startsWith("restart "));
    }

    @Override
    public String toString() {
        return module + "/" + name;
    }
}
