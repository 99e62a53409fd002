package dev.suil.internal.support.problem;

import dev.suil.SuilException;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.ProblemCode;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The libraries of which a program can bring a version that is too old. Ask only after a failure: a program that does not
 * reach the missing parts keeps working, and no run pays for the search.
 */
public enum RequiredLibrary {
    JACKSON(
            "Jackson",
            "jackson-[a-z]+",
            2,
            15,
            "com/fasterxml/jackson/core/JsonFactory com/fasterxml/jackson/databind/JsonNode"),
    MINA(
            "Apache MINA SSHD",
            "sshd-[a-z]+",
            2,
            17,
            "org/apache/sshd/client/SshClient org/apache/sshd/common/SshException"),
    VALIDATOR("json-schema-validator", "json-schema-validator", 2, 0, "com/networknt/schema/SchemaLocation");

    private final String title;
    private final Pattern jar;
    private final int major;
    private final int minor;
    private final String classes;

    /** @param classes one class from each of its jars */
    RequiredLibrary(String title, String artifact, int major, int minor, String classes) {
        this.title = title;
        this.jar = Pattern.compile("/(" + artifact + "-(\\d{1,4})\\.(\\d{1,4})[^/]*\\.jar)");
        this.major = major;
        this.minor = minor;
        this.classes = classes;
    }

    /** The error that names the jar; empty if the library is new enough, or its file name has no version. */
    public Optional<SuilException> conflict() {
        return conflict(RequiredLibrary.class.getClassLoader());
    }

    Optional<SuilException> conflict(ClassLoader loader) {
        return Stream.of(classes.split(" "))
                .flatMap(name -> jar.matcher(String.valueOf(loader.getResource(name + ".class")))
                        .results())
                .filter(found -> isOlder(Integer.parseInt(found.group(2)), Integer.parseInt(found.group(3))))
                .findFirst()
                .map(found -> Rejections.of(
                        ProblemCode.LIBRARY_CONFLICT,
                        Messages.text("RequiredLibrary.tooOld", found.group(1), title, major + "." + minor),
                        Messages.text("RequiredLibrary.tooOldHint")));
    }

    private boolean isOlder(int foundMajor, int foundMinor) {
        return foundMajor < major || (foundMajor == major && foundMinor < minor);
    }

    /** Returns the result of {@code use}. If a class or method is missing, names the jar that lacks it. */
    public <T> T using(Supplier<T> use) {
        try {
            return use.get();
        } catch (LinkageError e) {
            throw conflict().or(JACKSON::conflict).orElseThrow(() -> e);
        }
    }
}
