package dev.suil.internal.types.selinux;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.selinux.SelinuxStates.Question;
import dev.suil.internal.types.selinux.SelinuxStates.State;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.jspecify.annotations.Nullable;

final class SelinuxCases implements TypeCases {

    static final SelinuxSetting MAIL = setting("boolean", "httpd_can_sendmail", "", "on");
    static final SelinuxSetting SSH = setting("port", "2222", "tcp", "ssh_port_t");
    private static final SelinuxSetting NO_PORT = setting("port", "2222", "tcp", "");
    private static final SelinuxSetting WWW = setting("fcontext", "/srv/www(/.*)?", "all", "web_t");

    private static SelinuxSetting setting(String kind, String name, String variant, String value) {
        return new SelinuxSetting(new SelinuxKey(kind, name, variant), value);
    }

    static State state(String local, String stored, String now) {
        return new State(true, true, true, local, stored, now);
    }

    @Override
    public List<Good> good() {
        return List.of(
                new Good("selinux_boolean", List.of("httpd_can_sendmail"), Map.of("enabled", true), List.of(MAIL)),
                new Good("selinux_port", List.of("2222-2222"), Map.of("type", "ssh_port_t"), List.of(SSH)),
                new Good(
                        "selinux_port",
                        List.of("080-90"),
                        Map.of("protocol", "udp", "absent", true),
                        List.of(setting("port", "80-90", "udp", ""))),
                new Good("selinux_fcontext", List.of("/srv/www(/.*)?"), Map.of("type", "web_t"), List.of(WWW)),
                new Good(
                        "selinux_fcontext",
                        List.of("/srv/.*\\.sh"),
                        Map.of("type", "bin_t", "only", "file"),
                        List.of(setting("fcontext", "/srv/.*\\.sh", "f", "bin_t"))));
    }

    @Override
    public List<Bad> bad() {
        Map<String, Object> typed = Map.of("type", "a_t");
        return List.of(
                new Bad("selinux_boolean", "../enforce", Map.of("enabled", true), "not a valid name of a boolean"),
                new Bad("selinux_boolean", "httpd_can_sendmail", Map.of(), "enabled"),
                new Bad("selinux_port", "0", typed, "is not a valid port"),
                new Bad("selinux_port", "90-80", typed, "is not a valid port"),
                new Bad("selinux_port", "65536", typed, "is not a valid port"),
                new Bad("selinux_port", "22", Map.of(), "the field type is missing"),
                new Bad("selinux_port", "22", Map.of("type", "u:r:a_t"), "is not a valid SELinux type"),
                new Bad("selinux_port", "22", Map.of("type", "a_t", "protocol", "icmp"), "protocol must be"),
                new Bad("selinux_fcontext", "srv", typed, "must start with /"),
                new Bad("selinux_fcontext", "/srv/a b", typed, "without spaces"),
                new Bad("selinux_fcontext", "/srv/www/", typed, "matches no path"),
                new Bad("selinux_fcontext", "/srv(/.*", typed, "is not a valid regular expression"),
                new Bad("selinux_fcontext", "/srv", Map.of("type", "a_t", "only", "dir"), "only must be"));
    }

    @Override
    public List<Case> plans() {
        String mail = "set SELinux boolean httpd_can_sendmail to on";
        String ssh = "set SELinux port 2222/tcp to ssh_port_t";
        String www = "set SELinux fcontext /srv/www(/.*)? to web_t";
        return List.of(
                changed("boolean that is off", MAIL, state("", "off", "off"), "value: off -> on", mail),
                changed("boolean that is on until a reboot", MAIL, state("", "off", "on"), "at boot: off -> on", mail),
                changed("boolean that was switched off", MAIL, state("on", "on", "off"), "value: off -> on", mail),
                same("boolean that the policy switches on", MAIL, state("", "on", "on")),
                changed("port of another type", SSH, state("", "other_t", ""), "type: other_t -> ssh_port_t", ssh),
                same("port that the policy has", SSH, state("", "ssh_port_t", "")),
                same("port on a host without SELinux", SSH, State.DISABLED),
                same("absent port that only the policy has", NO_PORT, state("", "ssh_port_t", "")),
                changed(
                        "absent port",
                        NO_PORT,
                        state("a_t", "a_t", ""),
                        "type: a_t -> absent",
                        "remove SELinux port 2222/tcp"),
                changed("new file context", WWW, state("", "", ""), "type: absent -> web_t", www),
                changed(
                        "file context whose folder has another label",
                        WWW,
                        state("web_t", "web_t", "var_t"),
                        "label of /srv/www: var_t -> web_t",
                        www));
    }

    private static Case changed(String name, SelinuxSetting setting, State is, String change, String operation) {
        return new Case(name, setting, Map.of(setting.fact(), is), List.of(change), List.of(operation));
    }

    private static Case same(String name, SelinuxSetting setting, State is) {
        return new Case(name, setting, Map.of(setting.fact(), is), List.of(), List.of());
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                SelinuxStates.INSTANCE,
                List.of(MAIL.fact().key(), SSH.fact().key(), WWW.fact().key()),
                "on yes yes - off on\non no no - - -\noff\n",
                Map.of(
                        MAIL.fact().key(),
                        state("", "off", "on"),
                        SSH.fact().key(),
                        new State(true, false, false, "", "", ""),
                        WWW.fact().key(),
                        State.DISABLED)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(
                        setting("boolean", "nosuch", "", "on"),
                        "the SELinux policy has no boolean nosuch: see getsebool -a",
                        null),
                new Mistake(
                        setting("port", "1", "tcp", "nosuch"),
                        "the SELinux policy has no type nosuch: correct the name, or install its policy module first",
                        null),
                new Mistake(
                        setting("port", "2", "tcp", "a_t"),
                        "semanage is not installed: declare the package policycoreutils-python-utils first",
                        null));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        if (fact.key() instanceof Question question) {
            String name = question.key().name();
            boolean known = !name.equals("nosuch") && !question.type().equals("nosuch");
            return new State(true, !name.equals("2"), known, "", "", "");
        }
        return null;
    }

    @Override
    public List<Resource> resources() {
        return List.of(MAIL, SSH, NO_PORT, WWW);
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof SelinuxStates) {
            Arbitrary<String> values = Arbitraries.of("", "on", "off", "ssh_port_t", "web_t");
            return Arbitraries.oneOf(
                    Arbitraries.just(State.DISABLED),
                    Combinators.combine(values, values, values).as(SelinuxCases::state));
        }
        return null;
    }

    @Override
    public boolean hasNothingToForce(Resource resource, Facts facts) {
        return resource instanceof SelinuxSetting setting
                && !facts.get(setting.fact()).enabled();
    }
}
