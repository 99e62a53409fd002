package dev.suil.internal.module;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.declared.Declarations;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.template.PathUse;
import dev.suil.internal.types.prepared.PreparedType;
import dev.suil.internal.workspace.EarlierFiles;
import dev.suil.module.Supports;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A module whose code is loaded. It declares the resources for a node. */
public interface LoadedModule {

    String name();

    /** {@code sha256:...} of the module's code: everything in its folder except data, tests, Markdown and VCS files. */
    String digest();

    /**
     * The systems that the module is made for.
     *
     * @throws dev.suil.SuilException if the code of a Java module fails
     */
    default Supports supports() {
        return Supports.ALL;
    }

    /** The resource types that the module uses; empty if they are unknown, as for a Java module. */
    default Set<Class<?>> usedTypes() {
        return Set.of();
    }

    /** Whether only the program behind a {@link PreparedType} reads the configuration. */
    default boolean isOnlyPrepared() {
        Set<Class<?>> types = usedTypes();
        return !types.isEmpty() && types.stream().allMatch(PreparedType.class::isAssignableFrom);
    }

    /**
     * Finds the host-independent problems with {@code configuration}: schema violations, missing files, and unknown
     * names in strings, conditions and templates. These do not depend on a host's OS or state, so they name no node.
     * {@link #declare} reports them too.
     */
    default List<Problem> check(Mapping configuration) {
        return List.of();
    }

    /**
     * Renders the file {@code template} in {@code templates/}, with digests instead of secrets: once for each resource
     * that uses it, or once on its own if no resource does.
     *
     * @throws dev.suil.SuilException if there is no such template, or it cannot be rendered
     */
    default List<Rendering> render(String template, Mapping configuration, NodeContext node) {
        return List.of();
    }

    /**
     * The facts that must be in {@link NodeContext#facts} before {@link #declare} is called.
     *
     * @throws dev.suil.SuilException if the configuration is invalid, with every problem found
     */
    default Set<Fact<?, ?>> probes(Mapping configuration, NodeContext node) {
        return Set.of();
    }

    /** Warnings about the module's templates. Each call reads all of them. */
    default List<Problem> warnings() {
        return List.of();
    }

    /** Warnings about its code that only a plan shows, so that they do not fail {@code validate --strict}. */
    default List<Problem> planWarnings() {
        return List.of();
    }

    /** Warnings about the module with one node's configuration, such as a {@code var} that hides data. */
    default List<Problem> warnings(Mapping configuration) {
        return List.of();
    }

    /** Like {@link #warnings(Mapping)}, and also those that only rendering finds. The host of {@code node} is not used. */
    default List<Problem> warnings(Mapping configuration, NodeContext node) {
        return warnings(configuration);
    }

    /** The places where its strings and templates read a value. Only known for a YAML module of the user. */
    default List<PathUse> uses() {
        return List.of();
    }

    /** Whether its templates have the meaning that they have in Ansible. */
    default boolean isJinja() {
        return false;
    }

    /**
     * Whether a template or an expression that is not Jinja can decide a resource.
     *
     * @param place where the resource is declared; null for any resource of the module
     */
    default boolean rendersWithoutJinja(@Nullable Origin place) {
        return false;
    }

    /**
     * Warnings about the names that a condition tests with {@code is defined}, and that nothing defines.
     *
     * @param ofNodes the keys that the nodes have in its configuration
     * @param inData whether a layer has a key, even one that no node gets now
     */
    default List<Problem> unknownGuards(Set<String> ofNodes, Predicate<String> inData) {
        return List.of();
    }

    /** What the module can read of its configuration. Only known for a YAML module without a schema. */
    default ReadKeys reads() {
        return ReadKeys.ALL;
    }

    /** Whether the module's schema, defaults or code name {@code key} at the top of its configuration. */
    default boolean knows(String key) {
        return false;
    }

    /** A mistake in the module's code, with its place, that can make it declare less than intended. */
    default Optional<String> likelyMistake(EarlierFiles earlier) {
        return Optional.empty();
    }

    /** Whether it comes with suil. */
    default boolean isReady() {
        return false;
    }

    /** What the user has written in {@code configuration}; empty unless this is a ready module. */
    default Optional<UserData> userData(Mapping configuration) {
        return Optional.empty();
    }

    /** The host facts that the module uses by name: maps, lists, strings, numbers, booleans and null. */
    default Map<String, @Nullable Object> facts(Mapping configuration, NodeContext node) {
        return Map.of();
    }

    /** Returns a copy whose {@link #facts} returns {@code facts} without querying the host. */
    default LoadedModule assuming(Map<String, @Nullable Object> facts) {
        return this;
    }

    /** Returns a copy without the facts whose questions use an unknown lookup; empty if any of them may. */
    default Optional<LoadedModule> withKnownQuestions(Mapping configuration, NodeContext node) {
        return Optional.empty();
    }

    /** Whether Git has not fetched some of the module's files or templates. They may be unused. */
    default boolean isIncomplete() {
        return false;
    }

    /** The secrets that are written in the module's code, not in its data. */
    default List<Secrets.Use> ownSecrets() {
        return List.of();
    }

    /** Returns this module, or a copy that needs no host if its facts only list what it must remove again. */
    default LoadedModule withoutHost() {
        return this;
    }

    /** Whether the module has named facts that it asks its host for. */
    default boolean hasFacts() {
        return false;
    }

    /**
     * The resources that the module declares for a node. Called once with secrets replaced by digests. An apply calls
     * it again with the decrypted secrets.
     *
     * @param configuration the module's resolved configuration
     * @param reveal returns the string to use for a secret: {@link Secret#digest}, or its plain text
     * @throws dev.suil.SuilException if the configuration or a template is invalid, with every problem found
     */
    Declarations declare(Mapping configuration, Function<Secret, String> reveal, NodeContext node, boolean force);

    /**
     * A template that was rendered for a node.
     *
     * @param use the resource that uses it, such as {@code file /etc/motd}; empty if no resource does
     */
    record Rendering(String use, String text) {}

    /** A task that an import did not translate: the name and the message of its {@code assert}. */
    record Gap(String name, String reason, Origin place) {}

    default List<Gap> gaps() {
        return List.of();
    }

    /** The values of its secret facts. */
    default List<String> secretFacts(Mapping configuration, NodeContext node) {
        return List.of();
    }

    /**
     * Returns a copy that declares an item as a {@link dev.suil.internal.declared.LateItem} if it prints a fact that is null.
     *
     * @param start the answers at the start of the apply; none if the node has no later ones
     */
    default LoadedModule withLateFacts(Facts start) {
        return this;
    }

    default boolean hasSecretFacts() {
        return false;
    }
}
