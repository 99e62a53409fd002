package dev.suil.internal.types;

import dev.suil.OsFacts;
import dev.suil.internal.types.account.GroupResource;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.facts.Ident;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Resources and facts that the cases of several subjects use. */
public final class Fixtures {

    public static final String SUM = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    private Fixtures() {}

    public static Map<Fact<?, ?>, Object> with(Map<Fact<?, ?>, Object> facts, Fact<?, ?> fact, Object answer) {
        Map<Fact<?, ?>, Object> all = new HashMap<>(facts);
        all.put(fact, answer);
        return all;
    }

    public static Map<Fact<?, ?>, Object> file(String path, FileState state) {
        return FilesSource.predict(path, state);
    }

    public static FileState regular(int mode, String text) {
        Ident root = new Ident("root", 0L);
        return new FileState(FileState.Type.FILE, mode, root, root, 0, null, null, null).withContent(Bytes.of(text));
    }

    public static List<Resource> declare(String type, List<String> names, Map<String, Object> fields, String family) {
        return Items.declare(
                type, names, fields, new NodeContext("n", "r", new OsFacts(family, "1", null, null, null), Map.of()));
    }

    public static FileResource file(String path, Attributes attributes) {
        return FileResource.of(path, Bytes.of("x"), attributes);
    }

    public static Resource directory(String path) {
        return DirectoryResource.of(path, Attributes.ANY);
    }

    public static Resource member(String name, @Nullable String group, @Nullable Long uid) {
        return new UserResource(
                name,
                uid,
                null,
                group == null ? Set.of() : Set.of(group),
                false,
                null,
                null,
                null,
                null,
                new UserResource.Create(true, false));
    }

    public static Resource group(String name, @Nullable Long gid) {
        return new GroupResource(name, Optional.ofNullable(gid), false, false);
    }
}
