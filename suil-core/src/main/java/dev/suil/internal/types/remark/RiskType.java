package dev.suil.internal.types.remark;

import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("A warning that leads the plan if the module changes something: what cannot be taken back, or what will"
        + " stop working.")
record RiskType(
        String text,

        @Description("A command without side effects. The warning is shown only if it prints something, and that is"
                + " added to the text.")
        Optional<Command> command,

        @Description("Whether only a saved plan that showed the warning may make the changes, as for a loss of data."
                + " Any other apply stops before its first change. Default: no.")
        Optional<Boolean> needsReview)
        implements ResourceType {

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return List.of(new Risk(
                text,
                command.map(line -> new Question(line, "")).orElse(null),
                needsReview.filter(yes -> yes).orElse(null)));
    }
}
