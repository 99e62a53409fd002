package dev.suil.internal.resolve;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.yaml.WrittenText;
import dev.suil.resource.Bytes;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses between a node's own facts and those from an address in {@code --set}, which may be that of a spare host.
 *
 * @param node the node with the overrides, and with its own facts
 * @param usual the same without the overrides
 */
record FactsAtAddress(LoadedNode node, Supplier<LoadedNode> usual, List<Layer> overrides) {

    private static final List<String> ADDRESS =
            List.of("connector", "ssh_host", "ssh_port", "ssh_proxy_jump", "ssh_config_file");

    /** The folders below {@code facts} that serve the node, the preferred one first. */
    List<String> serving(FactFiles facts) {
        String own = node.name();
        if (!overrides.isEmpty() && facts.hasHostFacts(folder())) {
            return List.of(folder(), own);
        }
        @Nullable String last = facts.lastSetAddress(own);
        return last != null && !facts.hasHostFacts(own) && !hasAddress(usual.get()) ? List.of(own, last) : List.of(own);
    }

    /** The folder below {@code facts} for the address that the overrides give. */
    String folder() {
        String address = address(node);
        if (address.equals(address(usual.get()))) {
            // The overrides can still change what a lookup in the address finds.
            address += overrides.stream()
                    .map(layer -> WrittenText.of(Contents.mapping(layer.data(), Origin.file(""))))
                    .collect(Collectors.joining("\n"));
        }
        return FactFiles.ofSetAddress(node.name(), Bytes.of(address).sha256().substring(0, 12));
    }

    private static String address(LoadedNode of) {
        return ADDRESS.stream()
                .flatMap(key -> Stream.ofNullable(setting(of, key)).map(value -> key + " " + text(value) + "\n"))
                .collect(Collectors.joining());
    }

    private static String text(Written value) {
        return value instanceof Scalar scalar ? scalar.text() : WrittenText.of(value);
    }

    private static boolean hasAddress(LoadedNode of) {
        return setting(of, "ssh_host") != null
                || setting(of, "connector") instanceof Scalar connector
                        && connector.text().equalsIgnoreCase("local");
    }

    private static @Nullable Written setting(LoadedNode of, String key) {
        Written value = Contents.entriesOrNone(of.data().get("deployment")).get(key);
        return Contents.isNull(value) ? null : value;
    }
}
