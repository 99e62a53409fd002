package dev.suil.internal.types.source;

import dev.suil.internal.secret.Addresses;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.Sh;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The first line of the file that records which archive a folder has. A web server may publish that file, so it has no
 * address. Up to format 2 it had.
 */
public final class Stamps {

    private Stamps() {}

    /** The folder of an archive whose stamp has an older format; empty for other resources. */
    public static Optional<String> folderWithOlder(Resource resource, Facts facts) {
        return BuiltInResource.innermost(resource) instanceof ArchiveResource archive && archive.hasOlderStamp(facts)
                ? Optional.of(archive.path())
                : Optional.empty();
    }

    /** The line for an address or a checksum. */
    static String of(String version) {
        return hasAddress(version) ? Addresses.digest(version) : version;
    }

    /** The text of a stamp in the current format. */
    static String current(String text) {
        int end = text.indexOf('\n');
        return end < 0 ? text : of(text.substring(0, end)) + text.substring(end);
    }

    private static boolean hasAddress(String line) {
        return line.contains("://");
    }

    /** Gives the stamps in these folders the current format. */
    public static Operation conversion(Collection<String> folders) {
        return Operation.of(
                Messages.text("Stamps.convert"),
                StateFolder.reading(OtherUsers.ENTER + "set -- " + Sh.words(List.copyOf(folders)) + "\n"
                        + Bundled.script(Stamps.class, "stamp-convert.sh")));
    }
}
