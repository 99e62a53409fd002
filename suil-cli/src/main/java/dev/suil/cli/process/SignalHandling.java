package dev.suil.cli.process;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Supplier;

/**
 * Calls an action for Ctrl-C, SIGTERM and SIGHUP while something runs. If the process was started with a signal
 * ignored, for example by nohup, the signal stays ignored. The Java API cannot do this: it can only end the process
 * after shutdown hooks, and does not report a second Ctrl-C. So this class uses {@code sun.misc.Signal}, which every
 * current JDK has. It uses reflection, so that suil compiles against the Java API alone. Without that class, Ctrl-C
 * ends the process as usual.
 */
public final class SignalHandling {

    private static final List<String> SIGNALS = List.of("INT", "TERM", "HUP");

    private SignalHandling() {}

    /** Runs {@code work}. Meanwhile, each of the signals calls {@code onInterrupt} on another thread. */
    public static <T> T calling(Runnable onInterrupt, Supplier<T> work) {
        List<Runnable> restore =
                SIGNALS.stream().map(signal -> handle(signal, onInterrupt)).toList();
        try {
            return work.get();
        } finally {
            restore.forEach(Runnable::run);
        }
    }

    /**
     * Calls {@code onInterrupt} whenever the signal {@code name} arrives. The returned action restores the previous
     * handler.
     */
    static Runnable handle(String name, Runnable onInterrupt) {
        try {
            Class<?> signalClass = Class.forName("sun.misc.Signal");
            Class<?> handlerClass = Class.forName("sun.misc.SignalHandler");
            Object signal = signalClass.getConstructor(String.class).newInstance(name);
            InvocationHandler calls = (proxy, method, arguments) -> {
                if (method.getName().equals("handle")) {
                    onInterrupt.run();
                    return null;
                }
                return method.invoke(onInterrupt, arguments);
            };
            Object handler =
                    Proxy.newProxyInstance(handlerClass.getClassLoader(), new Class<?>[] {handlerClass}, calls);
            Method handle = signalClass.getMethod("handle", signalClass, handlerClass);
            Object before = handle.invoke(null, signal, handler);
            return () -> restore(handle, signal, before);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            return () -> {};
        }
    }

    private static void restore(Method handle, Object signal, Object before) {
        try {
            handle.invoke(null, signal, before);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("what was set cannot be set back", e);
        }
    }
}
