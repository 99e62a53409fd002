package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.resource.Description;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The fields that control how packages are installed and removed. All but {@code index} require apt. */
record PackageOptions(
        IndexFields index,

        @Description("For apt: the release to install from, such as `bookworm-backports`. Packages that are already"
                + " installed change only with `latest` or `version`. Default: apt's choice.")
        Optional<String> defaultRelease,

        @Description(
                value = "For apt: the URL of a `.deb` file. It is installed if the package is missing, does not"
                        + " have the `version`, or came from another file. `file:///...` is a file on the node.",
                single = true)
        Optional<String> url,

        @Description(
                value = "The digest of the file at `url`: `sha256:` or `sha512:` and hex digits. Required with `url`.",
                single = true)
        Optional<String> checksum,

        @Description(
                value = "For apt: answers to the questions that the package asks when it is installed. They may be"
                        + " secrets.",
                single = true)
        Optional<Map<String, String>> debconf,

        @Description("For apt: `yes` holds the packages, so that only suil changes their version. `no` releases them."
                + " Default: unchanged.")
        Optional<Boolean> hold,

        @Description("For apt: whether the packages that they recommend are installed too. Default: apt's setting.")
        Optional<Boolean> installRecommends,

        @Description(
                value = "For apt, with `absent`: also remove the configuration files, and the data that the package"
                        + " deletes with them. Default: no.",
                withAbsent = true)
        boolean purge,

        @Description(
                value = "For apt, with `absent`: also remove dependencies that no package needs any more. Default: no.",
                withAbsent = true)
        boolean autoremove) {

    static final PackageOptions NONE = only(IndexFields.UNSET);

    PackageOptions {
        if (!defaultRelease.orElse("x").matches("[A-Za-z0-9][A-Za-z0-9./_-]*")) {
            throw new BadResource(Messages.text("PackageOptions.invalidRelease"));
        }
        debconf.orElse(Map.of()).forEach((question, answer) -> {
            if (!question.matches("[A-Za-z0-9][A-Za-z0-9+._/-]*")) {
                throw new BadResource(Messages.text("PackageOptions.invalidDebconf"));
            } else if (answer.chars().anyMatch(c -> c < ' ')) {
                throw new BadResource(Messages.text("PackageOptions.multilineAnswer", question));
            }
        });
        Fetched.of(url, checksum);
    }

    /** No other options than {@code index}. */
    static PackageOptions only(IndexFields index) {
        return new PackageOptions(
                index,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                false);
    }

    /** The file to install; empty to install from the repositories. */
    Optional<Fetched> file() {
        return Fetched.of(url, checksum);
    }

    /** Where to look for the newest versions. */
    PackageIndex newest() {
        return index.newest(defaultRelease.orElse(null));
    }

    /** The options in which the packages of one transaction must agree. */
    List<Object> common(boolean latest) {
        return List.of(latest ? newest() : index.stated(), defaultRelease, installRecommends, purge, autoremove);
    }

    /** True if a transaction with these options can contain other packages with the same options. */
    boolean canBeShared() {
        return url.isEmpty() && debconf.isEmpty();
    }
}
