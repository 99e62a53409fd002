package dev.suil.internal.plan;

import dev.suil.SuilException;
import dev.suil.internal.types.packages.AptScripts;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Digests of what the operations of a plan do. They distinguish plans that look the same, such as two versions of a
 * command. They are computed from the public rendering, in which each secret is a digest, so no secret can be guessed
 * from them.
 */
public final class PlanDigests {

    private PlanDigests() {}

    /** The digests by resource ({@code file /etc/motd}) and by handler ({@code handler nginx/reload nginx}), sorted. */
    public static Map<String, String> of(List<Desired> desired, Facts facts, Set<HandlerRef> pending) {
        List<Desired> open = desired.stream().map(Desired::publicly).toList();
        Map<String, String> digests = new TreeMap<>();
        try {
            for (ModulePlan module :
                    Planner.plan(open, facts, pending).orThrow().modules()) {
                for (PlannedResource resource : module.resources()) {
                    // Resources that change together share the digest of their combined operation.
                    String digest = resource.with() == null
                            ? digest(resource.operations())
                            : digests.getOrDefault(resource.with().toString(), "");
                    digests.put(resource.id().toString(), digest);
                }
                module.handlers()
                        .forEach(handler ->
                                digests.put("handler " + handler.handler(), digest(List.of(handler.operation()))));
            }
        } catch (SuilException e) {
            // A digest may be invalid where the secret itself is valid. Plans are then compared only by their visible
            // content.
            digests.clear();
        }
        return digests;
    }

    /** The resources whose content is sent as a stream. A plan shows the digest of that content. */
    public static Set<String> streamed(NodePlan plan) {
        return plan.modules().stream()
                .flatMap(module -> module.resources().stream())
                .filter(resource -> resource.operations().stream()
                        .map(Operation::inputBytes)
                        .anyMatch(input -> input != null && !input.isInMemory()))
                .map(resource -> resource.id().toString())
                .collect(Collectors.toSet());
    }

    /** Whether {@code digest} belongs to suil's own script for {@code handler}, and not to a module's command. */
    public static boolean isOfBuiltInHandler(String handler, String digest) {
        return Stream.of(BuiltInHandlers.find(handler), BuiltInHandlers.findPending(handler))
                .flatMap(Optional::stream)
                .anyMatch(operation -> digest(List.of(operation)).equals(digest));
    }

    private static String digest(List<Operation> operations) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Operation operation : operations) {
                Bytes file = operation.inputBytes();
                // A file that stays on the disk is digested only once.
                byte[] input = file == null || file.isInMemory()
                        ? operation.input()
                        : file.sha256().getBytes(StandardCharsets.UTF_8);
                add(digest, AptScripts.digested(operation.script()).getBytes(StandardCharsets.UTF_8));
                add(digest, input == null ? new byte[0] : input);
                add(digest, Objects.toString(operation.user(), "").getBytes(StandardCharsets.UTF_8));
            }
            return "sha256:" + HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    private static void add(MessageDigest digest, byte[] field) {
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(field.length).array());
        digest.update(field);
    }
}
