package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

@Description("A local group. To add one user to it, use `groups` of the `user`.")
record GroupType(
        String name,

        @Description(value = "The numeric group ID. Default: the next free one.", single = true)
        Optional<Long> gid,

        @Description("Choose the ID of a new group from the system range. Default: no.")
        boolean system,

        @Description("All members. Other users leave the group, except those whose `user` item names it. Default: the"
                + " members stay as they are.")
        Optional<List<String>> members,

        @Description("Remove the group. Default: no.") boolean absent)
        implements ResourceType, IdleFields {

    private static final long FIRST_ORDINARY_ID = 1000;

    @Override
    public List<Idle> idleFields() {
        return IdleFields.because(
                system && gid.orElse(0L) >= FIRST_ORDINARY_ID,
                Messages.text("GroupResource.idleSystem"),
                "gid",
                "system");
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        GroupResource group = new GroupResource(name, gid, system, absent);
        if (absent || members.isEmpty()) {
            return List.of(group);
        }
        return List.of(new GroupWithMembers(
                group, members.get().stream().filter(user -> !user.isEmpty()).collect(Collectors.toSet()), Map.of()));
    }
}
