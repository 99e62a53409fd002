package dev.suil.internal.module.yaml;

import dev.suil.internal.types.account.LocalUsers;
import dev.suil.internal.types.facts.CommandOutput;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.packages.PackageResource;
import dev.suil.internal.types.packages.PackageState;
import dev.suil.internal.types.packages.PackageStatus;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.service.OpenRcServices;
import dev.suil.internal.types.service.SystemdUnitName;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A question about a host, from {@code facts} in a {@code module.yaml}. The answer consists of maps, lists, strings,
 * numbers and booleans. It is null if the object in question does not exist.
 */
public record HostQuery<V>(Fact<?, V> fact, Function<V, @Nullable Object> plain) {

    /** The fields of each user in {@link #users}. */
    public static final List<String> USER_FIELDS = List.of("name", "uid", "gid", "home", "shell", "password");

    /** Extracts the answer from {@code facts}, which must contain it. */
    public @Nullable Object answer(Facts facts) {
        return plain.apply(facts.get(fact));
    }

    /** {@code type}, {@code owner}, {@code group}, {@code mode} and {@code size} of the file at a path. */
    public static HostQuery<?> path(String path) {
        Check.path(path);
        return new HostQuery<FileState>(
                FilesSource.attributes(path),
                file -> file.exists() && file.refusal() == null ? FilesSource.INSTANCE.shown(file) : null);
    }

    /** The installed version of a package; {@code true} if another package provides it. */
    public static HostQuery<?> packageVersion(String name, NodeContext node) {
        PackageResource asked = PackageResource.of(node.os().family(), List.of(name), new PackageState.Present());
        @SuppressWarnings("unchecked") // the key is only used by its own source
        Fact<Object, PackageStatus> fact =
                (Fact<Object, PackageStatus>) asked.manager().fact(name, null);
        return new HostQuery<PackageStatus>(
                fact, found -> found.installed() ? found.version() : found.provider() != null ? true : null);
    }

    /** Asks whether a service is {@code running} and {@code enabled}. */
    public static HostQuery<?> service(String name, NodeContext node) {
        return HostFacts.init(node).equals("openrc")
                ? new HostQuery<>(
                        OpenRcServices.of(name),
                        found -> found.state().isEmpty() && !found.enabled()
                                ? null
                                : Map.of("running", found.running(), "enabled", found.enabled()))
                : new HostQuery<>(
                        SystemdUnits.of(SystemdUnitName.full(name)),
                        found -> found.load().equals("not-found")
                                ? null
                                : Map.of("running", found.running(), "enabled", found.enabled()));
    }

    /** The output of a command, without trailing line breaks. */
    public static HostQuery<?> output(Command command) {
        return new HostQuery<>(
                CommandOutput.of(command),
                found -> found.text() == null ? null : found.text().replaceFirst("\\R+$", ""));
    }

    /** All local users, each with {@link #USER_FIELDS}. */
    public static HostQuery<?> users() {
        return new HostQuery<>(LocalUsers.ALL, found -> found);
    }
}
