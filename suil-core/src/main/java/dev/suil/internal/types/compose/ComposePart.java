package dev.suil.internal.types.compose;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One thing that an application is made from, as a line for the scripts. Compose programs ignore a change of most of
 * them, so the host keeps their digests.
 *
 * @param kind {@code service}, {@code build}, {@code network}, {@code volume} or {@code project}
 * @param name of the service, or the engine's name for a network or a volume; {@link #ALL} for all of this kind
 * @param mark what {@code value} is: the digest of a {@code text} in the compose file, the path of a {@code file} or a
 *     {@code folder}, or a note that {@link ComposeParts} explains
 */
record ComposePart(String kind, String name, String mark, String value) {

    static final String ALL = "+";

    /** Whether it is needed to digest the files on the host. The others may depend on a secret. */
    boolean isOnHost() {
        return mark.matches("file|folder|skip");
    }

    /** Kind and name, as the scripts print them for a change. */
    String subject() {
        return kind + " " + name;
    }

    static String lines(List<ComposePart> parts) {
        return parts.stream()
                .map(part -> part.subject() + " " + part.mark + " " + part.value + "\n")
                .collect(Collectors.joining());
    }
}
