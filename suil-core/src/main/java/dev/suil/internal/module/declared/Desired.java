package dev.suil.internal.module.declared;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.eval.JoinedLine;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.Confidential;
import dev.suil.internal.types.packages.AptTrials;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.internal.types.remark.Risk;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One module's desired state for a node, in two renderings. The public one is shown and has a digest in place of each
 * secret. The private one is applied and has the decrypted secrets.
 *
 * @param module the module's name
 * @param handlers the module's own handlers by name, in definition order
 * @param touched true if the module is planned; other modules can notify its handlers even if not
 * @param force true to plan operations as if the state were unknown
 * @param fixed accepts the items that no fact decides about
 * @param ready true for a module that comes with suil, which users cannot edit
 * @param timing when its handlers run
 * @param joinedLines the lines that tags have joined in any text of the public rendering
 * @param formatTwo null unless its host awaits its first whole apply after an upgrade, and its items have changed with it
 */
public record Desired(
        String module,
        List<Item> resources,
        Map<String, Handler> handlers,
        boolean touched,
        boolean force,
        List<LateItem> late,
        Predicate<DeclaredResource> fixed,
        boolean ready,
        HandlerTiming timing,
        List<JoinedLine> joinedLines,
        @Nullable FormatTwoItems formatTwo) {

    public Desired(String module, List<Item> resources, Map<String, Handler> handlers, boolean touched, boolean force) {
        this(
                module,
                resources,
                handlers,
                touched,
                force,
                List.of(),
                item -> true,
                false,
                HandlerTiming.USUAL,
                List.of(),
                null);
    }

    public Desired {
        resources = List.copyOf(resources);
        handlers = Collections.unmodifiableMap(new LinkedHashMap<>(handlers));
    }

    /**
     * A resource in both renderings.
     *
     * @param declared the public rendering, with options such as {@code notify}
     * @param applied the private rendering; equal if the resource contains no secret
     */
    public record Item(DeclaredResource declared, Resource applied) {

        public ResourceId id() {
            return declared.resource().id();
        }

        /** True if the resource contains a secret. */
        public boolean hasSecret() {
            return !Objects.equals(applied, declared.resource());
        }

        /** The rendering with secrets, as the planner plans it. */
        public Resource confidential() {
            return hasSecret() ? Confidential.of(applied) : applied;
        }

        @Override
        public String toString() {
            return id().toString();
        }
    }

    /**
     * The operation of a handler, in both renderings.
     *
     * @param rollsBack whether its failure makes suil restore the files that notified it, and run it again
     * @param fields as a {@code module.yaml} states them; null for a handler that is only a script
     */
    public record Handler(
            Operation shown,
            Operation applied,
            boolean rollsBack,
            @Nullable Map<String, Object> fields) {

        public boolean hasSecret() {
            return !shown.script().equals(applied.script())
                    || !Objects.equals(shown.user(), applied.user())
                    || !input(shown).equals(input(applied));
        }

        /** Whether it runs the same command in the same way. */
        public boolean isSame(@Nullable Handler other) {
            return other != null
                    && rollsBack == other.rollsBack
                    && shown.script().equals(other.shown.script())
                    && Objects.equals(shown.user(), other.shown.user())
                    && input(shown).equals(input(other.shown));
        }

        private static Optional<Bytes> input(Operation operation) {
            return Optional.ofNullable(operation.inputBytes())
                    .or(() -> Optional.ofNullable(operation.input()).map(Bytes::of));
        }
    }

    /** A module without secrets. */
    public static Desired open(String module, Declarations declarations) {
        return of(module, declarations, declarations);
    }

    /**
     * Pairs the resources of both renderings of a module.
     *
     * @throws SuilException if the renderings differ in their resources, their handlers or the facts they read: only
     *     public data may decide these
     */
    public static Desired of(String module, Declarations shown, Declarations applied) {
        return of(module, shown, applied, false);
    }

    /** @param ready whether users cannot edit the module. A risk whose question has a secret is then shown as not checked */
    public static Desired of(String module, Declarations shown, Declarations applied, boolean ready) {
        // A module can declare one id several times, with different fields.
        Map<ResourceId, Deque<DeclaredResource>> byId = new HashMap<>();
        for (DeclaredResource declared : applied.resources()) {
            byId.computeIfAbsent(declared.resource().id(), id -> new ArrayDeque<>())
                    .add(declared);
        }
        List<Problem> problems = new ArrayList<>();
        List<Item> items = new ArrayList<>();
        for (DeclaredResource open : shown.resources()) {
            @Nullable
            DeclaredResource closed = shown == applied
                    ? open
                    : byId.getOrDefault(open.resource().id(), new ArrayDeque<>())
                            .poll();
            if (closed == null) {
                problems.add(secret(Messages.text("Desired.pathOrName"), open));
                break;
            } else if (!asksTheSame(open.resource(), closed.resource())) {
                if (ready && open.resource() instanceof Risk risk) {
                    Risk unknown = new Risk(Messages.text("Desired.unknownRisk", risk.text()), null, null);
                    items.add(new Item(open.with(unknown), unknown));
                    continue;
                }
                problems.add(secret(Messages.text("Desired.checks"), open));
            } else if (!open.notifies().equals(closed.notifies())) {
                problems.add(secret("notify", open));
            }
            items.add(paired(open, closed.resource()));
        }
        boolean sameHandlers =
                shown.handlers().keySet().equals(applied.handlers().keySet());
        if (shown.resources().size() != applied.resources().size() || !sameHandlers) {
            @Nullable
            Origin place = shown.resources().isEmpty()
                    ? null
                    : shown.resources().get(0).place();
            problems.add(ItemProblem.at(place, Messages.text("Desired.dependsOnSecret", module))
                    .withHint(Messages.text("Desired.plainDataHint")));
        }
        SuilException.throwIfAny(problems);
        Map<String, Handler> handlers = new LinkedHashMap<>();
        shown.handlers().forEach((name, operation) -> {
            handlers.put(
                    name,
                    new Handler(
                            operation,
                            applied.handlers().getOrDefault(name, operation),
                            shown.rollsBack().getOrDefault(name, BuiltInHandlers.rollsBack(name)),
                            shown.handlerFields().get(name)));
        });
        return new Desired(
                module,
                items,
                handlers,
                true,
                false,
                shown.late(),
                item -> true,
                ready,
                shown.timing(),
                shown.joinedLines(),
                null);
    }

    /** Only both renderings together show which variables of a command are public. */
    private static Item paired(DeclaredResource open, Resource closed) {
        return CommandResource.hasVariablesForConditions(open.resource())
                ? new Item(
                        open.with(CommandResource.sharing(open.resource(), closed)),
                        CommandResource.sharing(closed, open.resource()))
                : new Item(open, closed);
    }

    /** The question of a risk is asked later, so it is not among its reads. */
    private static boolean asksTheSame(Resource open, Resource closed) {
        return open instanceof Risk one && closed instanceof Risk other
                ? Objects.equals(one.question(), other.question())
                : open.equals(closed) || open.reads().equals(closed.reads());
    }

    /** The message contains only the public rendering. */
    private static Problem secret(String what, DeclaredResource open) {
        return ItemProblem.at(
                        open.place(),
                        Messages.text("Desired.secret", what, open.resource().id()))
                .withHint(Messages.text("Desired.secretHint"));
    }

    /** Returns a copy with the given {@code touched} and {@code force} values. */
    public Desired with(boolean touched, boolean force) {
        return new Desired(
                module, resources, handlers, touched, force, late, fixed, ready, timing, joinedLines, formatTwo);
    }

    /** Returns a copy with other resources and handlers. */
    public Desired with(List<Item> items, Map<String, Handler> defined) {
        return new Desired(module, items, defined, touched, force, late, fixed, ready, timing, joinedLines, formatTwo);
    }

    public Desired with(FormatTwoItems earlier) {
        return new Desired(
                module, resources, handlers, touched, force, late, fixed, ready, timing, joinedLines, earlier);
    }

    public Desired withFixed(Predicate<DeclaredResource> items) {
        return new Desired(
                module, resources, handlers, touched, force, late, items, ready, timing, joinedLines, formatTwo);
    }

    /** Whether one of its items must hold after every apply. */
    public boolean mustHold(DeclaredResource item) {
        return !item.optional() && !item.once() && fixed.test(item);
    }

    /** Empty unless the resource or handler {@code id} prints a fact that is null. */
    public Optional<LateItem> late(ResourceId id) {
        return late.isEmpty()
                ? Optional.empty()
                : late.stream().filter(item -> item.ids().contains(id)).findFirst();
    }

    /** Returns a copy that uses the public rendering as the private one too, so each secret is a digest. */
    public Desired publicly() {
        Map<String, Handler> open = new LinkedHashMap<>();
        handlers.forEach((name, handler) ->
                open.put(name, new Handler(handler.shown(), handler.shown(), handler.rollsBack(), handler.fields())));
        List<Item> items = resources.stream()
                .map(item -> new Item(item.declared(), item.declared().resource()))
                .toList();
        return with(items, open);
    }

    /** The definition of {@code handler}; empty for a built-in one. */
    public static Optional<Handler> handler(Collection<Desired> modules, HandlerRef handler) {
        return modules.stream()
                .filter(module -> module.module.equals(handler.module()))
                .findFirst()
                .map(module -> module.handlers.get(handler.name()));
    }

    public boolean defersHandlers() {
        return timing.deferred();
    }

    /** Whether the module of {@code handler} defers its handlers. */
    public static boolean isDeferred(Collection<Desired> modules, HandlerRef handler) {
        return modules.stream().anyMatch(module -> module.defersHandlers() && module.module.equals(handler.module()));
    }

    /** The resource that added {@code handler} to its module; empty for any other handler. */
    public static Optional<PreparedResource> owner(Collection<Desired> modules, HandlerRef handler) {
        for (Desired module : modules) {
            if (module.module.equals(handler.module()) && module.handlers.containsKey(handler.name())) {
                for (Item item : module.resources) {
                    if (item.declared().resource() instanceof PreparedResource resource
                            && resource.handlers().containsKey(handler.name())) {
                        return Optional.of(resource);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Whether {@code handler} is one of the {@link PreparedResource#checks}. */
    public static boolean isCheck(Collection<Desired> modules, HandlerRef handler) {
        return owner(modules, handler)
                .filter(resource -> resource.checks().contains(handler.name()))
                .isPresent();
    }

    /** The facts to read from the node, in this order. Only public data decides them. */
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> facts = new LinkedHashSet<>();
        resources.forEach(item -> facts.addAll(item.declared().resource().reads()));
        return facts;
    }

    /** The {@link #reads()} of the modules that are touched. */
    public static Set<Fact<?, ?>> reads(List<Desired> modules) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        modules.stream().filter(Desired::touched).forEach(module -> reads.addAll(module.reads()));
        return reads;
    }

    /** The private renderings of the resources of all modules. */
    public static Stream<Resource> resources(List<Desired> modules) {
        return modules.stream().flatMap(module -> module.resources.stream()).map(Item::applied);
    }

    /** More facts to read, to find out if operations would fail. The slow {@link AptTrials} are not among them. */
    public Set<Fact<?, ?>> needs() {
        Set<Fact<?, ?>> facts = new LinkedHashSet<>();
        resources.forEach(item -> item.declared().resource().needs().forEach(need -> facts.addAll(need.reads())));
        late.forEach(item -> facts.addAll(item.reasons()));
        facts.removeIf(AptTrials::isTrial);
        return facts;
    }

    @Override
    public String toString() {
        return "Desired[" + module + ", " + resources.size() + " resources]";
    }
}
