package dev.suil.internal.step;

import java.util.Optional;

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

    @Override
    public String toString() {
        return module + "/" + name;
    }
}
