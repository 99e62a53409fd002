package dev.suil.resource;

import java.util.ArrayList;
import java.util.List;

/**
 * Everything that a resource has on a host. suil uses it to find resources that undo each other, to decide what
 * {@code purge} keeps, to undo an apply that locks it out, and to prune what is no longer declared.
 *
 * <pre>{@code
 * Footprint.of(Claim.path("/etc/app.conf"), Claim.partOf("/etc/hosts"), Claim.unit("app"))
 * }</pre>
 */
public record Footprint(List<Claim> claims) {

    /** For a resource that changes nothing, such as a check. */
    public static final Footprint NONE = new Footprint(List.of());

    public Footprint {
        claims = List.copyOf(claims);
    }

    public static Footprint of(Claim... claims) {
        return new Footprint(List.of(claims));
    }

    public Footprint and(Claim... more) {
        return and(of(more));
    }

    public Footprint and(Footprint other) {
        List<Claim> all = new ArrayList<>(claims);
        all.addAll(other.claims);
        return new Footprint(all);
    }

    /** Returns a copy in which every claim is {@link Claim#shared}. */
    public Footprint shared() {
        return new Footprint(claims.stream().map(Claim::shared).toList());
    }

    /** Returns a copy in which every claim is {@link Claim#removed} with {@code removal}. */
    public Footprint removed(Removal removal) {
        return new Footprint(
                claims.stream().map(claim -> claim.removed(removal)).toList());
    }

    /** What is known of a resource that does not state its footprint. */
    static Footprint implied(Resource resource) {
        List<Claim> claims = new ArrayList<>();
        resource.fills().forEach(path -> claims.add(Claim.unchecked(path, Claim.Share.WHOLE)));
        resource.edits().forEach(path -> claims.add(Claim.unchecked(path, Claim.Share.PART)));
        if (claims.isEmpty()) {
            claims.add(Claim.of(resource.id()));
        }
        for (Fact<?, ?> fact : resource.reads()) {
            HostFiles.path(fact)
                    .ifPresent(path ->
                            claims.add(Claim.unchecked(path, Claim.Share.SHARED).saved(Backup.NOTHING)));
        }
        return new Footprint(claims);
    }
}
