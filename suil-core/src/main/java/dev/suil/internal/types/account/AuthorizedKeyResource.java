package dev.suil.internal.types.account;

import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.TextLines;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Plan;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keys with which a user may log in.
 *
 * @param keys the keys; only one, unless {@code exact}
 * @param exact true to remove all other keys of the user
 * @param absent true to remove the key
 */
public record AuthorizedKeyResource(KeyFile file, List<SshKey> keys, boolean exact, boolean absent)
        implements BuiltInResource {

    /** The file that sshd reads by default. */
    static final String DEFAULT = "authorized_keys";

    public AuthorizedKeyResource {
        keys = List.copyOf(keys);
    }

    /** Keys in the default file. */
    public AuthorizedKeyResource(String user, List<SshKey> keys, boolean exact, boolean absent) {
        this(new KeyFile(user, DEFAULT), keys, exact, absent);
    }

    @Override
    public ResourceId id() {
        return new ResourceId(
                "authorized_key",
                file.user()
                        + (exact ? "" : " " + keys.get(0).name())
                        + (file.path().equals(DEFAULT) ? "" : " in " + file.shown()));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return file.reads();
    }

    @Override
    public Footprint footprint() {
        return file.footprint();
    }

    @Override
    public List<Need> needs() {
        return absent ? List.of() : file.needs();
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        return file.plan(this::edit, facts, force);
    }

    private KeysEdit edit(List<String> lines) {
        List<String> wanted = absent
                ? List.of()
                : keys.stream().map(key -> TextLines.bytesOf(key.line())).toList();
        Set<String> blobs = keys.stream().map(SshKey::blob).collect(Collectors.toSet());
        List<String> others = lines.stream()
                .filter(line -> !wanted.contains(line))
                .filter(line -> SshKey.find(line)
                        .filter(key -> blobs.contains(key.blob()))
                        .isPresent())
                .toList();
        return new KeysEdit(others, wanted, exact);
    }
}
