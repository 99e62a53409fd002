package dev.suil.internal.types.contract;

import dev.suil.internal.support.text.Message;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.List;

/** A resource with risks or warnings that the user must see. */
public interface Warns extends BuiltInResource {

    /** Like {@link #declaredRisks}, which is a view of them. */
    default List<Message> risks() {
        return List.of();
    }

    @Override
    default List<String> declaredRisks() {
        return risks().stream().map(Message::toString).toList();
    }

    static List<Message> risksOf(Resource resource) {
        return resource instanceof Warns own
                ? own.risks()
                : resource.declaredRisks().stream().map(Message::from).toList();
    }

    /** What keeps it from being in force, although suil has done its part. Every run shows these. */
    default List<String> warnings(Facts facts) {
        return List.of();
    }

    /** Like {@link #warnings}, but asked of the rendering with the decrypted secrets. They must not show any value. */
    default List<String> warningsOfSecrets() {
        return List.of();
    }
}
