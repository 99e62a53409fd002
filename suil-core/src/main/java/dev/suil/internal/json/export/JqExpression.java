package dev.suil.internal.json.export;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.thisptr.jackson.jq.BuiltinFunctionLoader;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.Function;
import net.thisptr.jackson.jq.JsonQuery;
import net.thisptr.jackson.jq.PathOutput;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.Version;
import net.thisptr.jackson.jq.Versions;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.internal.misc.OnigUtils;
import net.thisptr.jackson.jq.path.Path;
import org.joni.Option;
import org.jspecify.annotations.Nullable;

/** A jq expression. It cannot read files or the environment. */
final class JqExpression {

    private static final Version VERSION = Versions.JQ_1_7;

    private static final Pattern MISSING = Pattern.compile("Function (\\w+)/\\d+ does not exist");

    /** An expression must return one value. If it returns more, they are counted for the message, up to this number. */
    private static final int MOST_VALUES = 1000;

    private final JsonQuery query;

    private JqExpression(JsonQuery query) {
        this.query = query;
    }

    static JqExpression compile(String text) throws JqException {
        try {
            return new JqExpression(JsonQuery.compile(text, VERSION));
        } catch (JsonQueryException | RuntimeException | StackOverflowError e) {
            throw new JqException(Messages.text("JqExpression.invalid", words(e)), null);
        }
    }

    /**
     * Returns the single result of the expression for {@code input}.
     *
     * @param limit the maximum duration
     */
    JsonNode ask(JsonNode input, Duration limit) throws JqException {
        List<JsonNode> values = new ArrayList<>();
        Watch watch = new Watch(limit);
        Scope scope = scope(watch);
        try {
            query.apply(scope, input, value -> {
                watch.check();
                if (values.size() == MOST_VALUES) {
                    throw new Watch.Stopped(Messages.text("JqExpression.tooManyValues", MOST_VALUES));
                }
                values.add(value);
            });
        } catch (Watch.Stopped e) {
            throw new JqException(
                    Messages.text("JqExpression.expression", e.getMessage()),
                    Messages.text("JqExpression.endlessHint"));
        } catch (JsonQueryException | RuntimeException e) {
            throw new JqException(Messages.text("JqExpression.jq", words(e)), hint(e, scope));
        } catch (StackOverflowError e) {
            throw new JqException(
                    Messages.text("JqExpression.endlessRecursion"), Messages.text("JqExpression.recursionHint"));
        } catch (OutOfMemoryError e) {
            throw new JqException(Messages.text("JqExpression.outOfMemory"), Messages.text("JqExpression.endlessHint"));
        }
        if (values.size() != 1) {
            throw new JqException(
                    Messages.text("JqExpression.expectedOneValue", values.isEmpty() ? "none" : values.size()),
                    Messages.text("JqExpression.collectHint"));
        }
        return values.get(0);
    }

    /**
     * The built-in functions that only read the input, and {@code truth}. There is no module loader and no
     * {@code $ENV}.
     */
    private static Scope scope(Watch watch) {
        Scope scope = Scope.newEmptyScope();
        Map<String, Function> functions = new HashMap<>(
                BuiltinFunctionLoader.getInstance().listFunctions(JqExpression.class.getClassLoader(), VERSION, scope));
        functions.keySet().removeIf(name -> name.startsWith("env/") || name.startsWith("debug_scope"));
        functions.put("truth/0", JqExpression::truth);
        functions.computeIfPresent("_match_impl/3", (name, function) -> watch.overPattern(function, 1));
        functions.computeIfPresent("_sub_impl/3", (name, function) -> watch.overPattern(function, 2));
        functions.forEach((name, function) -> scope.addFunction(name, watch.over(function)));
        return scope;
    }

    /**
     * The function {@code truth}: converts a value to a boolean by the rules of conditions and templates. In jq itself,
     * every string is true, even {@code "no"}.
     */
    private static void truth(
            Scope scope, List<Expression> arguments, JsonNode in, Path path, PathOutput output, Version version)
            throws JsonQueryException {
        output.emit(BooleanNode.valueOf(isTrue(in)), null);
    }

    private static boolean isTrue(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT, ARRAY -> !value.isEmpty();
            case STRING -> Truth.ofText(value.textValue());
            case NUMBER -> Truth.ofObject(value.decimalValue());
            default -> value.booleanValue();
        };
    }

    /** The jq error message on one line. For syntax errors, this leaves out the long list of expected tokens. */
    private static String words(Throwable e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        String message = cause.getMessage();
        return message == null
                ? cause.getClass().getSimpleName()
                : message.lines().findFirst().orElse("").strip().replaceAll("[.,]$", "");
    }

    private static @Nullable String hint(Throwable e, Scope scope) {
        Matcher missing = MISSING.matcher(String.valueOf(e.getMessage()));
        if (e.getMessage() == null || !missing.find()) {
            return null;
        } else if (missing.group(1).equals("env")) {
            return Messages.text("JqExpression.exportsCannotUseEnvironment");
        }
        List<String> known = scope.getLocalFunctions().keySet().stream()
                .map(name -> name.substring(0, name.indexOf('/')))
                .filter(name -> !name.startsWith("_"))
                .distinct()
                .toList();
        return Suggest.didYouMean(missing.group(1), known).orElse(null);
    }

    /**
     * Stops an expression that times out, or whose thread is interrupted. Checks this at each call of a built-in
     * function, and while searching for a regular expression.
     */
    private static final class Watch {

        private final Duration limit;
        private final long end;

        Watch(Duration limit) {
            this.limit = limit;
            this.end = System.nanoTime() + limit.toNanos();
        }

        /** Unchecked, because an expression could catch jq exceptions. */
        static final class Stopped extends RuntimeException {

            private static final long serialVersionUID = 1L;

            Stopped(String message) {
                super(message, null, false, false);
            }
        }

        void check() {
            if (System.nanoTime() - end > 0) {
                throw new Stopped(Messages.text("JqExpression.timedOut", limit.toSeconds()));
            } else if (Thread.currentThread().isInterrupted()) {
                throw new Stopped(Messages.text("JqExpression.interrupted"));
            }
        }

        /** Wraps {@code function} with timeout checks. */
        Function over(Function function) {
            return (scope, arguments, in, path, output, version) -> {
                check();
                function.apply(
                        scope,
                        arguments,
                        in,
                        path,
                        (value, valuePath) -> {
                            check();
                            output.emit(value, valuePath);
                        },
                        version);
            };
        }

        /**
         * Wraps a regular expression function with timeout checks. The function's own search cannot be stopped, so the
         * same search is run first with a time limit.
         *
         * @param flags the position of the argument with the flags; the regular expression is the first argument
         */
        Function overPattern(Function function, int flags) {
            return (scope, arguments, in, path, output, version) -> {
                arguments
                        .get(flags)
                        .apply(
                                scope,
                                in,
                                flag -> arguments.get(0).apply(scope, in, pattern -> {
                                    if (in.isTextual() && pattern.isTextual()) {
                                        search(
                                                new OnigUtils.Pattern(pattern.textValue(), flag.textValue()),
                                                in.textValue(),
                                                flags == 2);
                                    }
                                }));
                function.apply(scope, arguments, in, path, output, version);
            };
        }

        private void search(OnigUtils.Pattern pattern, String in, boolean replaces) {
            byte[] text = in.getBytes(StandardCharsets.UTF_8);
            int start = 0;
            do {
                check();
                org.joni.Matcher matcher =
                        pattern.regex.matcher(text, 0, text.length, Math.max(1, end - System.nanoTime()));
                try {
                    if (matcher.searchInterruptible(start, text.length, Option.NONE) < 0) {
                        return;
                    }
                } catch (InterruptedException e) {
                    if (System.nanoTime() - end <= 0) {
                        Thread.currentThread().interrupt(); // the thread was interrupted before the timeout
                    }
                    check();
                }
                if (replaces && pattern.global && matcher.getEnd() == start && start < text.length) {
                    // The library would repeat this match forever.
                    throw new Stopped(Messages.text("JqExpression.emptyGsubMatch"));
                }
                start = Math.max(start + 1, matcher.getEnd());
            } while (pattern.global && start <= text.length);
        }
    }

    /** Thrown if an expression is not valid, or fails on its input. */
    static final class JqException extends Exception {

        private static final long serialVersionUID = 1L;

        private final @Nullable String hint;

        JqException(String message, @Nullable String hint) {
            super(message);

            this.hint = hint;
        }

        @Nullable
        String hint() {
            return hint;
        }
    }
}
