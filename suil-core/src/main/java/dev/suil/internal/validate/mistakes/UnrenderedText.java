package dev.suil.internal.validate.mistakes;

import dev.suil.Node;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.secret.PlainSecrets;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.reads.AnsibleVariables;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the strings in the data that are meant to become a value, but that a module would use as they are: an expression
 * about the node's data, and an encrypted secret without its tag. Other braces are text, as in the templates of Go.
 */
final class UnrenderedText {

    private static final Pattern JINJA =
            Pattern.compile("\\{\\{-?(.{1,500}?)-?}}|\\{%-?\\s*(?:if|for\\s[^%]{1,100}?\\sin)\\s(.{1,500}?)-?%}");

    /** Apache and curl also use percent signs with braces, so only Hiera's own keywords count. */
    private static final Pattern HIERA = Pattern.compile("%\\{(lookup|alias|hiera|literal|scope|facts|trusted)[(.]");

    /** The way in which Ansible's users refer to an encrypted value. As a password, such a text would be public. */
    private static final Pattern VAULT = Pattern.compile("\\{\\{ *vault_\\w+ *}}");

    /** Grafana's legends name labels in this way. */
    private static final Set<String> LEGENDS = Set.of("node", "host");

    private final Templates templates = new Templates("", name -> Optional.empty());
    private final Map<ReadKeys, Set<Value>> seen = new IdentityHashMap<>();

    /** @param reads what is read of the top-level {@code key} of {@code node} */
    List<Mistake> of(Node node, String key, Value value, ReadKeys reads) {
        List<Mistake> found = new ArrayList<>();
        find(node, value, KeyPath.of(key), reads, found);
        return found;
    }

    private void find(Node node, Value value, KeyPath path, ReadKeys reads, List<Mistake> found) {
        if (value instanceof Scalar scalar) {
            if (PlainSecrets.looksEncrypted(scalar.text())) {
                found.add(Mistake.of(PlainSecrets.notDecrypted(scalar, path), true, last(path)));
            } else {
                expression(
                        node, scalar.text(), scalar.origin(), path, Messages.text("UnrenderedText.valueHint"), found);
            }
        } else if (!seen.computeIfAbsent(reads, any -> Collections.newSetFromMap(new IdentityHashMap<>()))
                .add(value)) {
            return;
        } else if (value instanceof Sequence list && !reads.items().isNothing()) {
            list.items().forEach(item -> find(node, item, path, reads.items(), found));
        } else if (value instanceof Mapping mapping) {
            Entries<Value> entries = mapping.entries();
            for (int i = 0; i < entries.size(); i++) {
                String key = entries.key(i);
                ReadKeys inside = reads.at(key);
                if (!inside.isNothing() && key.indexOf('{') >= 0) {
                    expression(node, key, entries.keyOrigin(i), path, Messages.text("UnrenderedText.keyHint"), found);
                }
                if (!inside.isNothing() && mayBeMeant(entries.value(i))) {
                    find(node, entries.value(i), path.child(key), inside, found);
                }
            }
        }
    }

    private static boolean mayBeMeant(Value value) {
        return !(value instanceof Scalar scalar)
                || scalar.text().indexOf('{') >= 0
                || PlainSecrets.looksEncrypted(scalar.text());
    }

    private void expression(Node node, String text, Origin place, KeyPath path, String hint, List<Mistake> found) {
        if (text.indexOf('{') < 0 || UsedKeys.isForOthers(place)) {
            return;
        }
        Stream<String> ofJinja = JINJA.matcher(text)
                .results()
                .map(match -> Objects.requireNonNullElse(match.group(1), match.group(2))
                        .strip())
                .filter(source -> !LEGENDS.contains(source))
                .flatMap(source -> firstName(source, place).stream())
                .filter(name -> isKnown(name, node, path.segments().get(0))
                        || VAULT.matcher(text).matches());
        Stream.concat(ofJinja, HIERA.matcher(text).results().map(match -> match.group(1)))
                .findFirst()
                .ifPresent(name -> found.add(Mistake.of(
                        Problem.of(ProblemCode.WORKSPACE_TEMPLATE, place, Messages.text("UnrenderedText.text", name))
                                .withPath(path)
                                .withHint(hint),
                        true,
                        name,
                        last(path))));
    }

    /** Empty if {@code source} is no expression of Jinja. A filter that only Ansible has does not hide one. */
    private Optional<String> firstName(String source, Origin place) {
        if (source.matches("(?s)(lookup|query)\\(['\"].*")) {
            return Optional.of(source.substring(0, source.indexOf('(')));
        }
        for (String part : List.of(source, source.split("\\|", 2)[0])) {
            try {
                List<String> names = templates.expression(part, place).names();
                // An expression does not list the variables of Ansible that suil supplies.
                return Stream.concat(Stream.of(part.split("\\W", 2)[0]).filter(AnsibleVariables::has), names.stream())
                        .findFirst();
            } catch (TemplateException e) {
                // it is text, unless the next part is an expression
            }
        }
        return Optional.empty();
    }

    private static boolean isKnown(String name, Node node, String module) {
        return ModuleScope.RESERVED.contains(name)
                || AnsibleVariables.has(name)
                || AnsibleVariables.unsupplied(List.of(name)).isPresent()
                || name.equals("lookup")
                || name.equals("query")
                || Stream.of(KeyPath.of(name), KeyPath.of(module, name), KeyPath.of(RoleDefaults.VARS, name))
                        .anyMatch(path -> node.get(path).isPresent());
    }

    private static String last(KeyPath path) {
        return path.segments().get(path.segments().size() - 1);
    }
}
