package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;

/** The address on this machine from which to connect, as {@code BindAddress} or {@code BindInterface} demands. */
final class SourceAddress {

    private SourceAddress() {}

    /** Throws if this machine has no such address of the same family as {@code host}. */
    static InetSocketAddress of(Target target, InetAddress host) throws TransportException {
        String address = target.config().text("bindaddress");
        String value = address != null
                ? address
                : Objects.requireNonNull(target.config().text("bindinterface"));
        IOException cause = null;
        try {
            InetAddress found = (address != null ? Stream.of(InetAddress.getAllByName(address)) : ofInterface(value))
                    .filter(own -> own.getAddress().length == host.getAddress().length)
                    .min(Comparator.comparing(own -> own.isLinkLocalAddress() || own.isLoopbackAddress()))
                    .orElse(null);
            if (found != null
                    && (found.isLoopbackAddress()
                            || found.isAnyLocalAddress()
                            || NetworkInterface.getByInetAddress(found) != null)) {
                return new InetSocketAddress(found, 0);
            }
        } catch (IOException e) {
            cause = e;
        }
        String option = address != null ? "BindAddress" : "BindInterface";
        throw Failures.unreachable(
                Messages.text("SourceAddress.missing", target.label(), option, value),
                Messages.text("Failures.orOpenSsh", Messages.text("Failures.optionHint", option)),
                cause);
    }

    private static Stream<InetAddress> ofInterface(String name) throws IOException {
        NetworkInterface device = NetworkInterface.getByName(name);
        return device == null || !device.isUp() ? Stream.empty() : device.inetAddresses();
    }
}
