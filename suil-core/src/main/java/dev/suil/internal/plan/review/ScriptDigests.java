package dev.suil.internal.plan.review;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.data.ValueDigest;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.internal.types.write.ShellOperation;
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

/** Digests of the scripts, input and users of a plan's operations, by resource. They bind the steps of custom types. */
final class ScriptDigests {
    private ScriptDigests() {}

    static Map<String, String> of(List<Desired> desired, Facts facts) {
        Map<String, String> digests = new TreeMap<>();
        // A digest may be invalid where the secret itself is valid. Such a resource is compared by what the plan shows.
        for (ModuleWork module : Planner.plan(
                        desired.stream().map(Desired::publicly).toList(), facts, Set.of())
                .modules()) {
            for (PlannedResource resource : module.resources()) {
                // Resources that change together share the digest of their combined operation.
                digests.put(
                        resource.id().toString(),
                        resource.with() == null
                                ? digest(resource.operations().stream()
                                        .map(ScriptDigests::asData)
                                        .toList())
                                : digests.getOrDefault(resource.with().toString(), ""));
            }
        }
        return digests;
    }

    /** A custom type can pass on the operations of {@link HostFiles}, whose scripts are suil's. */
    private static Operation asData(Operation operation) {
        List<? extends Effect> effects = Effect.in(operation);
        return effects.isEmpty()
                ? operation
                : new ShellOperation("", ValueDigest.of(effects), null, null, operation.user(), null, null, null);
    }

    private static String digest(List<Operation> operations) {
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        for (Operation operation : operations) {
            Bytes file = operation.inputBytes();
            // A file that stays on the disk is digested only once.
            byte[] input = file == null || file.isInMemory()
                    ? operation.input()
                    : file.sha256().getBytes(StandardCharsets.UTF_8);
            add(fields, operation.script().replace(FolderScripts.STAGE, "").getBytes(StandardCharsets.UTF_8));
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
