package dev.suil.internal.importer.playbook;

import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A task, a block, a role's entry or a play, as it is written.
 *
 * @param values its entries as {@link Plain} data
 */
record AnsibleTask(Path file, Origin place, Entries<Value> entries, Map<String, Object> values) {

    /** The parameter for the text after a module's name. */
    static final String FREE_FORM = "_raw_params";

    /** The keywords that reach all tasks of a play, role or block. */
    static final Set<String> INHERITED = Set.of(
            "become",
            "become_user",
            "become_method",
            "become_flags",
            "become_exe",
            "remote_user",
            "connection",
            "port",
            "environment",
            "ignore_errors",
            "no_log",
            "notify",
            "delegate_to",
            "delegate_facts",
            "run_once",
            "check_mode",
            "module_defaults",
            "collections",
            "timeout");

    private static final Pattern KEYWORD = Pattern.compile(
            "name|when|vars|args|tags|loop|loop_control|with_\\w+|register|listen|changed_when|failed_when|until|retries|delay|async|poll|diff|throttle|any_errors_fatal|ignore_unreachable|debugger");

    /** The collections whose modules the rules describe. */
    private static final String COLLECTION =
            "^(ansible\\.(builtin|legacy|posix|mysql)|community\\.(general|postgresql|mysql|docker))\\.";

    private static final Pattern WORD =
            Pattern.compile("(?s)(?:\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+'|\\\\\\S|\\S)++");

    static AnsibleTask of(Value value, Path file, ProjectFiles files) {
        return new AnsibleTask(file, value.origin(), ProjectFiles.entries(value), Plain.map(files.plain(value)));
    }

    static boolean isKeyword(String key) {
        return INHERITED.contains(key) || KEYWORD.matcher(key).matches();
    }

    /** Whether these tasks of {@code rescue} or {@code always} change nothing, and leave a failure as it is. */
    static boolean onlyReport(List<AnsibleTask> tasks, boolean rescue) {
        return tasks.stream()
                        .allMatch(one -> (one.module().matches("debug|fail") && !one.has("when"))
                                || (rescue
                                        && one.module().matches("command|shell")
                                        && one.has("register")
                                        && Plain.isNo(one.get("changed_when"))))
                && tasks.stream().anyMatch(one -> one.module().equals("fail")) == rescue;
    }

    @Nullable
    Object get(String key) {
        return values.get(key);
    }

    String text(String key) {
        return Plain.text(get(key));
    }

    boolean has(String key) {
        return !Plain.isNull(get(key));
    }

    /** The keyword of its loop. */
    Optional<String> loop() {
        return values.keySet().stream()
                .filter(key -> key.equals("loop") || key.startsWith("with_"))
                .findFirst();
    }

    private List<String> actions() {
        return values.keySet().stream().filter(key -> !isKeyword(key)).toList();
    }

    /** The short name of its module; empty if it has none. */
    String module() {
        String key = has("block") ? "block" : actions().stream().findFirst().orElse("");
        if (key.equals("action")) {
            key = get(key) instanceof Map<?, ?> map
                    ? Plain.text(map.get("module"))
                    : text(key).strip().split("\\s+", 2)[0];
        }
        return key.replaceFirst(COLLECTION, "");
    }

    /** The parameters of its module, from a mapping, from {@code KEY=VALUE} words and from {@code args}. */
    Map<String, Object> parameters() {
        GapException.throwIf(actions().size() != 1, Messages.text("AnsibleTask.oneModule", actions()));
        GapException.throwIf(
                has("args") && !(get("args") instanceof Map), Messages.text("AnsibleTask.computedParameters"));
        Map<String, Object> parameters = Plain.map(get("args"));
        Object given = get(actions().get(0));
        if (given instanceof Map) {
            parameters.putAll(Plain.map(given));
            parameters.keySet().removeIf(key -> has("action") && key.equals("module"));
        } else {
            words(has("action") ? text("action").strip().replaceFirst("\\S+\\s*", "") : Plain.text(given), parameters);
        }
        return parameters;
    }

    private void words(String text, Map<String, Object> parameters) {
        Pattern option = Pattern.compile("(?s)("
                + (module().matches("command|shell")
                        ? "creates|removes|chdir|executable|warn|stdin|stdin_add_newline|strip_empty_ends"
                        : "[\\w-]+")
                + ")=(?:\"(.*)\"|'(.*)'|(.*))");
        List<String> parts = Expressions.withoutTags(text, masked -> {
            List<String> found = new ArrayList<>();
            String rest = WORD.matcher(masked).replaceAll(word -> {
                Matcher pair = option.matcher(word.group());
                if (!pair.matches()) {
                    return Matcher.quoteReplacement(word.group());
                }
                found.addAll(List.of(pair.group(1), unescaped(pair.replaceFirst("$2$3$4"))));
                return "";
            });
            found.addAll(rest.isBlank() ? List.of() : List.of(FREE_FORM, rest.strip()));
            return found;
        });
        parameters.putAll(Plain.fields(parts.toArray()));
    }

    private static String unescaped(String value) {
        return Pattern.compile("\\\\([\\\\'\"abfnrtv]|x\\p{XDigit}{2}|u\\p{XDigit}{4})")
                .matcher(value)
                .replaceAll(escape -> {
                    String code = escape.group(1);
                    int known = "abfnrtv".indexOf(code);
                    return Matcher.quoteReplacement(
                            code.length() > 1
                                    ? Character.toString(Integer.parseInt(code.substring(1), 16))
                                    : known < 0 ? code : "\007\b\f\n\r\t\013".substring(known, known + 1));
                });
    }
}
