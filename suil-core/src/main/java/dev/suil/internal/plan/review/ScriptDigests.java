package dev.suil.internal.plan.review;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.plan.Planner;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Digests of the scripts, input and users of a plan's operations, with the keys of {@link StepDigests}. */
public final class ScriptDigests {
    private ScriptDigests() {}

    /** @param form gives the form of a resource's operation that counts, and {@code own} that of each script */
    public static Map<String, String> of(
            List<Desired> desired,
            Facts facts,
            Set<HandlerRef> pending,
            UnaryOperator<String> own,
            UnaryOperator<Operation> form) {
        Map<String, String> digests = new TreeMap<>();
        // A digest may be invalid where the secret itself is valid. Such a resource is compared by what the plan shows.
        for (ModulePlan module : Planner.plan(
                        desired.stream().map(Desired::publicly).toList(), facts, pending)
                .modules()) {
            for (PlannedResource resource : module.resources()) {
                // Resources that change together share the digest of their combined operation.
                digests.put(
                        resource.id().toString(),
                        resource.with() == null
                                ? digest(
                                        resource.operations().stream().map(form).toList(), own)
                                : digests.getOrDefault(resource.with().toString(), ""));
            }
            module.handlers()
                    .forEach(handler ->
                            digests.put("handler " + handler.handler(), digest(List.of(handler.operation()), own)));
        }
        return digests;
    }

    private static String digest(List<Operation> operations, UnaryOperator<String> own) {
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        for (Operation operation : operations) {
            Bytes file = operation.inputBytes();
            // A file that stays on the disk is digested only once.
            byte[] input = file == null || file.isInMemory()
                    ? operation.input()
                    : file.sha256().getBytes(StandardCharsets.UTF_8);
            add(fields, own.apply(operation.script()).getBytes(StandardCharsets.UTF_8));
            add(fields, input == null ? new byte[0] : input);
            add(fields, Objects.toString(operation.user(), "").getBytes(StandardCharsets.UTF_8));
        }
        return "sha256:" + Bytes.of(fields.toByteArray()).sha256();
    }

    private static void add(ByteArrayOutputStream fields, byte[] field) {
        fields.writeBytes(
                ByteBuffer.allocate(Integer.BYTES).putInt(field.length).array());
        fields.writeBytes(field);
    }
}
