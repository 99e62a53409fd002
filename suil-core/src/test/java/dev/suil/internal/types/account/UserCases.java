package dev.suil.internal.types.account;

import static dev.suil.internal.types.Fixtures.SUM;
import static dev.suil.internal.types.Fixtures.group;
import static dev.suil.internal.types.Fixtures.member;
import static dev.suil.internal.types.Fixtures.with;

import dev.suil.internal.types.States;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.account.ShadowSource.Days;
import dev.suil.internal.types.account.ShadowSource.Password;
import dev.suil.internal.types.account.UserActivity.Activity;
import dev.suil.internal.types.facts.Ident;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import dev.suil.testing.Sample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.jspecify.annotations.Nullable;

final class UserCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "user",
                        List.of("ann"),
                        Map.of(
                                "expires", "2027-01-31",
                                "password_lock", "yes",
                                "password_expire_max", "90",
                                "password_expire_min", "0",
                                "password_expire_warn", "-1",
                                "password_expire_account_disable", "never"),
                        List.of(user(
                                null,
                                new Expiry(
                                        true,
                                        Map.of(
                                                Days.EXPIRES, 20849L,
                                                Days.MAX, 90L,
                                                Days.MIN, 0L,
                                                Days.WARN, -1L,
                                                Days.INACTIVE, -1L))))),
                new Good(
                        "user",
                        List.of("ann"),
                        Map.of("password", "$6$a$b", "password_lock", "yes"),
                        List.of(user("!$6$a$b", Expiry.UNCHANGED))),
                new Good(
                        "user",
                        List.of("ann"),
                        Map.of("groups", List.of("adm", "web"), "system", "true", "uid", "999"),
                        List.of(new UserResource(
                                "ann",
                                999L,
                                null,
                                Set.of("adm", "web"),
                                false,
                                null,
                                null,
                                null,
                                null,
                                new UserResource.Create(false, true)))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("user", "a:b", Map.of(), "is not a valid name for a user"),
                new Bad("user", "ann", Map.of("comment", "a:b"), "colon"),
                new Bad("user", "ann", Map.of("password", "in the clear"), "openssl passwd -6"),
                new Bad("user", "ann", Map.of("password", "a:b"), "crypt hash"),
                new Bad("user", "ann", Map.of("initial_password", "in the clear"), "initial_password must be"),
                new Bad("user", "ann", Map.of("password", "!$6$a$b", "password_lock", "no"), "password_lock: no"),
                new Bad("user", "ann", Map.of("expires", "31.1.2027"), "2027-01-31"),
                new Bad("user", "ann", Map.of("expires", "2027-02-30"), "must be a date"),
                new Bad("user", "ann", Map.of("password_expire_max", "90d"), "password_expire_max must be a number"),
                new Bad(
                        "user",
                        "ann",
                        Map.of("password", "$6$a", "initial_password", "$6$b"),
                        "cannot be used together"),
                new Bad("user", "ann", Map.of("end_processes", "true"), "absent: true"),
                new Bad("user", "ann", Map.of("uid", "-1"), "from 0 to"),
                new Bad("user", "ann", Map.of("remove_home", "true"), "absent: true"));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                new Case(
                        "user who lacks a group and keeps the others",
                        user(Set.of("adm"), false, null),
                        user(Set.of("cdrom"), null),
                        List.of("groups: cdrom -> adm,cdrom"),
                        List.of("change user ann")),
                new Case(
                        "user who is in too many groups",
                        user(Set.of("adm"), true, null),
                        user(Set.of("adm", "cdrom"), null),
                        List.of("groups: adm,cdrom -> adm"),
                        List.of("change user ann")),
                new Case(
                        "user with another password, of which nothing is shown",
                        user(Set.of(), false, Bytes.of("$6$new")),
                        user(Set.of(), Bytes.of("$6$old")),
                        List.of("password: another -> as declared"),
                        List.of("set the password of ann")),
                new Case(
                        "new user with an initial password",
                        userWithInitialPassword(),
                        Map.of(UsersSource.of("ann", false), UserAccount.ABSENT),
                        List.of("user: absent -> present"),
                        List.of("add user ann")),
                new Case(
                        "user who has changed an initial password",
                        userWithInitialPassword(),
                        user(Set.of(), Bytes.of("$6$own")),
                        List.of(),
                        List.of()),
                new Case(
                        "user whose account and password get limits",
                        user(new Expiry(true, Map.of(Days.MAX, 90L, Days.WARN, 7L, Days.EXPIRES, -1L))),
                        shadow(Password.OPEN, Map.of(Days.MAX, 99999L, Days.WARN, 7L, Days.EXPIRES, 20849L)),
                        List.of(
                                "password_expire_max: 99999 -> 90",
                                "expires: 2027-01-31 -> never",
                                "password_lock: false -> true"),
                        List.of("set when ann expires", "lock the password of ann")),
                new Case(
                        "user without a password to unlock",
                        user(new Expiry(false, Map.of())),
                        shadow(Password.NONE, Map.of()),
                        List.of(),
                        List.of()),
                new Case(
                        "new user with limits",
                        user(new Expiry(null, Map.of(Days.MAX, 90L))),
                        Map.of(
                                UsersSource.of("ann", false),
                                UserAccount.ABSENT,
                                ShadowSource.of("ann"),
                                ShadowSource.Entry.ABSENT),
                        List.of("user: absent -> present", "password_expire_max: null -> 90"),
                        List.of("add user ann")),
                new Case(
                        "user to be removed",
                        new UserAbsent("ann", false, false),
                        user(Set.of(), null),
                        List.of("user: present -> absent"),
                        List.of("remove user ann")));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(
                new Sample<>(
                        UsersSource.INSTANCE,
                        List.of(new UserKey("ann", true), new UserKey("bob", false)),
                        "group:adm:4:ann,cy\ngroup:ann:1000:\ngroup:users:100:ann,bob\n"
                                + "user:ann:x:1000:1000:Ann,,,:/home/ann:/bin/sh\nuser:\npassword:" + SUM + "  -\n",
                        Map.of(
                                new UserKey("ann", true),
                                new UserAccount(
                                        true,
                                        1000L,
                                        new Ident("ann", 1000L),
                                        Set.of("adm", "users"),
                                        "Ann,,,",
                                        "/home/ann",
                                        "/bin/sh",
                                        SUM),
                                new UserKey("bob", false),
                                UserAccount.ABSENT)),
                new Sample<>(
                        UsersSource.INSTANCE,
                        List.of(new UserKey("eve", false)),
                        "group:adm:4:eve\nuser:eve:x:1001:4242::/:/bin/sh\n",
                        Map.of(
                                new UserKey("eve", false),
                                new UserAccount(
                                        true, 1001L, new Ident(null, 4242L), Set.of("adm"), "", "/", "/bin/sh", null))),
                new Sample<>(
                        UserActivity.INSTANCE,
                        List.of("ann"),
                        "sharing:\nprocesses:sh tmux sh \nunits:bot.service \nstarts: linger\nhome:\n",
                        Map.of(
                                "ann",
                                new Activity(Set.of(), Set.of("sh", "tmux"), Set.of("bot.service"), false, true, ""))),
                new Sample<>(
                        ShadowSource.INSTANCE,
                        List.of("ann", "bob"),
                        "locked:0:90::14:20849\nabsent\n",
                        Map.of(
                                "ann",
                                new ShadowSource.Entry(
                                        ShadowSource.Password.LOCKED,
                                        Map.of(
                                                ShadowSource.Days.MIN, 0L,
                                                ShadowSource.Days.MAX, 90L,
                                                ShadowSource.Days.WARN, -1L,
                                                ShadowSource.Days.INACTIVE, 14L,
                                                ShadowSource.Days.EXPIRES, 20849L)),
                                "bob",
                                ShadowSource.Entry.ABSENT)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(member("ann", "adm", null), "the group 'adm' does not exist", group("adm", null)),
                new Mistake(member("bob", null, 1000L), "the uid 1000 belongs to another user", null));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        if (fact.source() instanceof UsersSource) {
            return UserAccount.ABSENT;
        } else if (fact.source() instanceof UserActivity) {
            return Activity.NONE;
        } else if (fact.source() instanceof LocalUsers) {
            return List.of(Map.of("name", "taken", "gid", 1000L));
        }
        return null;
    }

    @Override
    public List<Arbitrary<States.Case>> generated() {
        return List.of(users());
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof UsersSource) {
            return userStates(((UserKey) fact.key()).password());
        } else if (fact.source() instanceof UserActivity) {
            return Arbitraries.of(Activity.NONE, new Activity(Set.of(), Set.of("tmux"), Set.of(), true, true, ""));
        } else if (fact.source() instanceof ShadowSource) {
            return Combinators.combine(
                            Arbitraries.of(ShadowSource.Password.values()),
                            Arbitraries.maps(
                                    Arbitraries.of(ShadowSource.Days.values()), Arbitraries.of(-1L, 0L, 90L, 20849L)))
                    .as(ShadowSource.Entry::new);
        }
        return null;
    }

    private static UserResource user(Expiry expiry) {
        UserResource.Create create = new UserResource.Create(true, false);
        return new UserResource("ann", null, null, Set.of(), false, null, null, null, null, create, expiry, Set.of());
    }

    private static Map<Fact<?, ?>, Object> shadow(Password password, Map<Days, Long> days) {
        return with(user(Set.of(), null), ShadowSource.of("ann"), new ShadowSource.Entry(password, days));
    }

    private static UserResource user(Set<String> groups, boolean exact, @Nullable Bytes password) {
        return new UserResource(
                "ann", null, null, groups, exact, null, null, null, password, new UserResource.Create(true, false));
    }

    private static UserResource userWithInitialPassword() {
        UserResource.Create create = new UserResource.Create(true, false, Bytes.of("$6$first"));
        return new UserResource("ann", null, null, Set.of(), false, null, null, null, null, create);
    }

    static Map<Fact<?, ?>, Object> user(Set<String> groups, @Nullable Bytes password) {
        UserAccount is = new UserAccount(
                true,
                1000L,
                new Ident("ann", 1000L),
                groups,
                "",
                "/home/ann",
                "/bin/sh",
                password == null ? null : password.sha256());
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        facts.put(UsersSource.of("ann", false), is);
        facts.put(UsersSource.of("ann", true), is);
        return facts;
    }

    private static UserResource user(@Nullable String password, Expiry expiry) {
        return new UserResource(
                "ann",
                null,
                null,
                Set.of(),
                false,
                null,
                null,
                null,
                password == null ? null : Bytes.of(password),
                new UserResource.Create(true, false),
                expiry,
                Set.of());
    }

    private static Arbitrary<States.Case> users() {
        Arbitrary<Resource> absent =
                Arbitraries.<Resource>of(new UserAbsent("ann", true, true), new UserAbsent("ann", false, false));
        Arbitrary<Resource> present = Combinators.combine(
                        States.maybe(List.of(1000L, 3000L)),
                        States.maybe(List.of("ann", "users", "100", "7")),
                        Arbitraries.of("adm", "users", "ann").set().ofMaxSize(3),
                        Arbitraries.of(true, false),
                        States.maybe(List.of("", "Ann")),
                        States.maybe(List.of("/home/ann")),
                        States.maybe(List.of("$6$s3cret", "*")),
                        expiries())
                .as((uid, group, groups, exact, comment, home, password, expiry) -> new UserResource(
                        "ann",
                        uid,
                        group,
                        groups,
                        exact,
                        comment,
                        home,
                        null,
                        password == null ? null : Bytes.of(password),
                        new UserResource.Create(true, false),
                        expiry,
                        Set.of()));
        return States.ofEach(Arbitraries.oneOf(present, absent));
    }

    private static Arbitrary<Expiry> expiries() {
        return Combinators.combine(
                        States.maybe(List.of(true, false)),
                        Arbitraries.maps(Arbitraries.of(Days.values()), Arbitraries.of(-1L, 90L)))
                .as(Expiry::new);
    }

    private static Arbitrary<UserAccount> userStates(boolean password) {
        Arbitrary<UserAccount> there = Combinators.combine(
                        Arbitraries.of(1000L, 2000L),
                        Arbitraries.of(new Ident("ann", 1000L), new Ident("users", 100L), new Ident(null, 7L)),
                        Arbitraries.of("adm", "users", "cdrom", "ann").set().ofMaxSize(3),
                        Arbitraries.of("", "Ann"),
                        Arbitraries.of("/home/ann", "/srv"),
                        Arbitraries.of("/bin/sh", "/bin/bash"),
                        Arbitraries.of("*", "$6$a$b"))
                .as((uid, group, groups, comment, home, shell, hash) -> {
                    Set<String> others = new TreeSet<>(groups);
                    if (group.name() != null) {
                        others.remove(group.name());
                    }
                    return new UserAccount(
                            true,
                            uid,
                            group,
                            others,
                            comment,
                            home,
                            shell,
                            password ? Bytes.of(hash).sha256() : null);
                });
        return Arbitraries.oneOf(there, Arbitraries.just(UserAccount.ABSENT));
    }
}
