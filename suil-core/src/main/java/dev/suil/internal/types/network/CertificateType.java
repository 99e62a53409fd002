package dev.suil.internal.types.network;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.OwnerFields;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Description;
import dev.suil.resource.Mode;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

@Description(
        "A certificate on the host that does not expire soon. suil can create and renew a self-signed one; any other"
                + " is only checked, and a missing or old one is an error.")
record CertificateType(
        String path,

        @Description("The number of days that it must remain valid. Default: 30.")
        Optional<Long> days,

        @Description("Create the certificate, for these names and IP addresses, and renew it in time.")
        Optional<List<String>> selfSigned,

        @Description(
                "The path of the private key, which must belong to the certificate. Required with `self_signed`, which creates it.")
        Optional<String> key,

        @Description("The lifetime in days of a certificate that suil creates. Default: 365.")
        Optional<Long> validDays,

        @Description("The owner of the key, by name or number. Default: unchanged; root for a new one.")
        Optional<String> owner,

        @Description("The group of the key, by name or number. Default: as for `owner`.")
        Optional<String> group,

        @Description("The mode of the key. Default: unchanged; `0600` for a new one.")
        Optional<Mode> mode)
        implements ResourceType {

    CertificateType {
        path = Check.pathBelowRoot(path);
        key = key.map(Check::pathBelowRoot);
        boolean makes = validDays.isPresent() || owner.isPresent() || group.isPresent() || mode.isPresent();
        if (selfSigned.isEmpty() && makes) {
            throw new BadResource(Messages.text("CertificateType.onlySelfSigned"));
        } else if (selfSigned.isPresent() && key.orElse(path).equals(path)) {
            throw new BadResource(Messages.text("CertificateType.missingKey"));
        } else if (days.orElse(30L) < 0 || validDays.orElse(365L) > 36_500) {
            throw new BadResource(Messages.text("CertificateType.invalidDays"));
        } else if (selfSigned.isPresent() && validDays.orElse(365L) <= days.orElse(30L)) {
            throw new BadResource(Messages.text("CertificateType.validityTooShort"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        long left = days.orElse(30L);
        return List.of(
                selfSigned.isEmpty()
                        ? new CertificateCheck(path, left, key.orElse(null))
                        : new SelfSignedCertificate(
                                path,
                                key.orElseThrow(),
                                selfSigned.get().stream()
                                        .map(CertificateType::name)
                                        .distinct()
                                        .toList(),
                                left,
                                validDays.orElse(365L),
                                new OwnerFields(owner, group).attributes(mode)));
    }

    /** Converts a hostname or an IP address to the form used in certificates. */
    private static String name(String text) {
        return Check.address(text).map(InetAddress::getHostAddress).orElseGet(() -> {
            if (!text.matches("([*][.])?[A-Za-z0-9_-]+([.][A-Za-z0-9_-]+)*")) {
                throw new BadResource(Messages.text("CertificateType.invalidName", text));
            }
            return text.toLowerCase(Locale.ROOT);
        });
    }
}
