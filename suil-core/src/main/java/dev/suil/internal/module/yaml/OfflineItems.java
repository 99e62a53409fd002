package dev.suil.internal.module.yaml;

import dev.suil.internal.module.template.RecordedReads;
import java.util.stream.Collectors;
import dev.suil.internal.support.data.Contents;
import dev.suil.resource.DeclaredResource;
import dev.suil.data.KeyPath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.plan.prepared.PreparedType;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.internal.support.problem.Problems;
import dev.suil.resource.ResourceId;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import java.util.Set;
import java.util.stream.Stream;
import dev.suil.SuilException;
import java.util.function.Supplier;
import dev.suil.internal.module.template.Text;
import dev.suil.internal.module.template.Unknown;
import dev.suil.internal.module.UnknownResource;
import dev.suil.data.Value;
import dev.suil.data.Written;
/** Declares items without a host. It records what each one reads, and keeps what is known of one with unknown values. */
final class OfflineItems {
private final OfflineHost host;
private final RecordedReads reads;

OfflineItems(OfflineHost host) { this.host = host; this.reads = host.reads(); }

/** Lets a type build the resources of an item. */
interface Binding {
 List<DeclaredResource> bind(Value names, Map<String, Value> fields, Problems problems);
}

/** The problems of what a host may skip, without those that its values can be the reason for. */
List<Problem> certain(List<Problem> found, YamlItem item) {
 boolean literal = item instanceof YamlItem.Typed typed && !typed.fields().containsKey("template") && Stream.concat(Stream.of(typed.names()), typed.fields().values().stream()).flatMap(texts -> texts.parts().stream()).allMatch(Text.Literal.class::isInstance);
 if (!found.isEmpty()) { reads.giveUp(); }
 return found.stream().filter(problem -> literal || problem.code() == ProblemCode.WORKSPACE_INCOMPLETE).toList();
}

/**
 * The resources of an item.
 *
 * @param texts has its options, and receives its fields, with their {@link Unknown} parts
 */
List<DeclaredResource> bind(YamlItem.Typed item, Value names, Map<String, Value> fields, Map<String, String> texts, Binding binding, Problems problems) {
 Map<String, Value> shown = new LinkedHashMap<>();
 Map<String, Value> known = new LinkedHashMap<>();
 fields.forEach((name, value) -> {
  texts.put(name, text(value));
  shown.put(name, shown(value));
  if (!reads.isUnknown(texts.get(name))) { known.put(name, value); }
 });
 boolean named = !reads.isUnknown(text(names));
 Problems found = new Problems();
 List<DeclaredResource> resources = attempt(item, () -> binding.bind(shown(names), shown, found));
 String content = reads.takeRendered();
 if (content != null) { texts.put("content", content); }
 if (resources != null && found.isEmpty()) { return resources; }
 // A file takes any content, so an unknown one is never the reason.
 boolean sure = named && (item.type().name().equals("file") ? fields.keySet().stream().allMatch(name -> known.containsKey(name) || name.equals("content")) : known.size() == fields.size() && !Unknown.is(content));
 found.list().stream().filter(problem -> sure || problem.code() != ProblemCode.MODULE_RESOURCE || isAbout(problem, known.keySet())).forEach(problems::add);
 if (fields.containsKey("source")) { reads.giveUp(); }
 List<? extends Written> each = item.type().name().equals("command") ? List.of(names) : Contents.items(names);
 return each.stream().map(name -> new DeclaredResource(new UnknownResource(new ResourceId(item.type().name(), Unknown.shown(text(name)))), List.of(), item.place())).toList();
}

/** Null if the type has asked for an unknown value. */
private @Nullable List<DeclaredResource> attempt(YamlItem.Typed item, Supplier<List<DeclaredResource>> bind) {
 Class<?> type = item.type().type();
 boolean builtIn = type.getName().startsWith(SuilException.class.getPackageName() + ".internal.types.");
 if (PreparedType.class.isAssignableFrom(type)) { reads.add(""); }
 try { return builtIn ? bind.get() : host.inCode(bind); } catch (OfflineHost.UnknownValueException e) { return null; }
}

private static boolean isAbout(Problem problem, Set<String> fields) {
 KeyPath path = problem.path();
 return path != null && !path.isRoot() && fields.contains(path.segments().get(path.segments().size() - 1));
}

static String text(Written value) {
 return value instanceof Scalar scalar ? scalar.text() : Contents.items(value).stream().map(OfflineItems::text).collect(Collectors.joining(", "));
}

private static Value shown(Value value) {
 if (value instanceof Sequence list) { return new Sequence(list.items().stream().map(OfflineItems::shown).toList(), list.origin()); }
 return Unknown.is(text(value)) ? Scalar.text(Unknown.shown(text(value)), value.origin()) : value;
}
}
