package dev.suil.internal.types.system;

import dev.suil.internal.types.TypeCases;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class AlternativeCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "alternative",
                        List.of("vi", "editor"),
                        Map.of("path", "/usr/bin/vim.basic"),
                        List.of(
                                new AlternativeType("vi", Optional.of("/usr/bin/vim.basic")),
                                new AlternativeType("editor", Optional.of("/usr/bin/vim.basic")))),
                new Good(
                        "alternative",
                        List.of("editor"),
                        Map.of("path", "auto"),
                        List.of(new AlternativeType("editor", Optional.empty()))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("alternative", "/usr/bin/editor", Map.of(), "is not a valid alternative name"),
                new Bad("alternative", "--all", Map.of(), "is not a valid alternative name"),
                new Bad("alternative", "editor", Map.of("path", "vim"), "must start with /"));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                alternative(
                        "alternative that follows the priorities",
                        "/bin/ed",
                        "auto",
                        List.of("path: auto -> /bin/ed"),
                        List.of("set alternative editor to /bin/ed")),
                alternative("alternative that is selected", "/bin/ed", "/bin/ed", List.of(), List.of()),
                alternative(
                        "alternative that should follow the priorities again",
                        null,
                        "/bin/ed",
                        List.of("path: /bin/ed -> auto"),
                        List.of("set alternative editor to auto")),
                alternative("alternative that follows them already", null, "auto", List.of(), List.of()));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                Alternatives.INSTANCE,
                List.of("editor", "pager", "awk", "mta", "no"),
                """
                        editor - manual mode
                          link best version is /usr/bin/vim.basic
                          link currently points to /bin/ed
                          link editor is /usr/bin/editor
                          slave editor.1.gz is /usr/share/man/man1/editor.1.gz
                        /bin/ed - priority -100
                          slave editor.1.gz: /usr/share/man/man1/ed.1.gz
                        /usr/bin/vim.basic - priority 30
                        end
                        pager - auto mode
                          link best version is /usr/bin/less
                          link currently points to /usr/bin/less
                        /usr/bin/less - priority 77
                        end
                        awk - auto mode
                          link best version is /usr/bin/mawk
                          link currently absent
                        /usr/bin/mawk - priority 5
                        end
                        mta - status is auto.
                         link currently points to /usr/sbin/sendmail.postfix
                        /usr/sbin/sendmail.postfix - family x priority 60
                         follower mta-mailq: /usr/bin/mailq.postfix
                        Current `best' version is /usr/sbin/sendmail.postfix.
                        end
                        end
                        """,
                Map.of(
                        "editor",
                        new Alternatives.Group("/bin/ed", List.of("/bin/ed", "/usr/bin/vim.basic")),
                        "pager",
                        new Alternatives.Group("auto", List.of("/usr/bin/less")),
                        "awk",
                        new Alternatives.Group("absent, changed by hand", List.of("/usr/bin/mawk")),
                        "mta",
                        new Alternatives.Group("auto", List.of("/usr/sbin/sendmail.postfix")),
                        "no",
                        Alternatives.Group.ABSENT)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(
                        new AlternativeType("nosuch", Optional.of("/bin/ed")),
                        "the host has no alternatives for nosuch",
                        null),
                new Mistake(
                        new AlternativeType("editor", Optional.of("/bin/nosuch")),
                        "/bin/nosuch is not one of the alternatives for editor",
                        null));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        Object key = fact.key();
        if (fact.source() instanceof Alternatives) {
            return key.equals("editor")
                    ? new Alternatives.Group("auto", List.of("/bin/ed"))
                    : Alternatives.Group.ABSENT;
        }
        return null;
    }

    @Override
    public List<Resource> resources() {
        return List.of(
                new AlternativeType("editor", Optional.of("/bin/ed")), new AlternativeType("editor", Optional.empty()));
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof Alternatives) {
            return Arbitraries.of("auto", "/bin/ed", "/bin/vi", "absent")
                    .map(selected -> new Alternatives.Group(selected, List.of("/bin/ed", "/bin/vi")));
        }
        return null;
    }

    private static Case alternative(
            String name, @Nullable String path, String is, List<String> changes, List<String> operations) {
        return new Case(
                name,
                new AlternativeType("editor", Optional.ofNullable(path)),
                Map.of(Alternatives.of("editor"), new Alternatives.Group(is, List.of("/bin/ed", "/bin/vi"))),
                changes,
                operations);
    }
}
