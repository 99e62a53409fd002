package dev.suil.internal.types.account;

import static dev.suil.internal.types.Fixtures.group;

import dev.suil.internal.types.States;
import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.account.GroupsSource.Group;
import dev.suil.resource.Fact;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.jspecify.annotations.Nullable;

final class GroupCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(new Good(
                "group",
                List.of("web"),
                Map.of("gid", "990"),
                List.of(new GroupResource("web", Optional.of(990L), false, false))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(new Bad("group", "-r", Map.of(), "is not a valid name for a group"));
    }

    @Override
    public List<Case> plans() {
        return List.of(new Case(
                "new group",
                new GroupResource("web", Optional.of(990L), true, false),
                Map.of(GroupsSource.of("web"), GroupsSource.Group.ABSENT),
                List.of("group: absent -> present", "gid: null -> 990"),
                List.of("add group web")));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                GroupsSource.INSTANCE,
                List.of("adm", "no"),
                "root:0\nadm:4\n+:\nend\n",
                Map.of("adm", new GroupsSource.Group(true, 4L), "no", GroupsSource.Group.ABSENT)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(group("new", 1000L), "the gid 1000 belongs to another group", null),
                new Mistake(
                        new GroupResource("taken", Optional.empty(), false, true),
                        "it is the primary group of a user",
                        null));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        Object key = fact.key();
        if (fact.source() instanceof GroupsSource) {
            return key.equals("taken") ? new GroupsSource.Group(true, 1000L) : GroupsSource.Group.ABSENT;
        }
        return null;
    }

    @Override
    public List<Arbitrary<States.Case>> generated() {
        return List.of(groups());
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof GroupsSource) {
            return Arbitraries.of(Group.ABSENT, new Group(true, 1000L), new Group(true, 2000L));
        }
        return null;
    }

    private static Arbitrary<States.Case> groups() {
        return States.ofEach(Combinators.combine(States.maybe(List.of(1000L, 3000L)), Arbitraries.of(true, false))
                .as((gid, absent) ->
                        new GroupResource("ann", absent ? Optional.empty() : Optional.ofNullable(gid), false, absent)));
    }
}
