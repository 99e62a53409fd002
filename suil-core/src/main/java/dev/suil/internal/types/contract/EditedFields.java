package dev.suil.internal.types.contract;

import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Map;

/** Which {@link UnreadableFields#enforced} fields differ from the ledger. The planner adds these facts, and no host is asked. */
public final class EditedFields extends BuiltInSource<ResourceId, List<String>> {

    private static final EditedFields INSTANCE = new EditedFields();

    private EditedFields() {
        super("edited fields");
    }

    public static Fact<ResourceId, List<String>> of(ResourceId resource) {
        return new Fact<>(INSTANCE, resource);
    }

    public static boolean has(ResourceId resource, String field, Facts facts) {
        return facts.has(of(resource)) && facts.get(of(resource)).contains(field);
    }

    /** Whether a download has another source. */
    public static boolean hasSource(ResourceId resource, Facts facts) {
        return has(resource, UnreadableFields.URL, facts) || has(resource, UnreadableFields.CHECKSUM, facts);
    }

    @Override
    public String script(List<ResourceId> keys) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<ResourceId, List<String>> parse(byte[] output, List<ResourceId> keys) {
        throw new UnsupportedOperationException();
    }
}
