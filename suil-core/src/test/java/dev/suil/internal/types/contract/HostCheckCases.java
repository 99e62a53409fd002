package dev.suil.internal.types.contract;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.facts.CommandOutput;
import dev.suil.internal.types.paths.Locks;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class HostCheckCases implements TypeCases {

    @Override
    public List<Sample<?, ?>> samples() {
        Command command = new Command(List.of("true"), true);
        return List.of(new Sample<>(
                CommandChecks.INSTANCE,
                List.of(new CommandCheck.Exists("/x"), new CommandCheck.Succeeds(command, null)),
                "yes\nno\n",
                Map.of(new CommandCheck.Exists("/x"), true, new CommandCheck.Succeeds(command, null), false)));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        Object key = fact.key();
        if (key instanceof Accounts.Key account) {
            return account.account().equals("1000")
                    ? new Accounts.Entry("taken", "1000")
                    : account.account().equals("root") ? new Accounts.Entry("root", "0") : Accounts.Entry.NONE;
        } else if (key instanceof CommandCheck && key.toString().startsWith("useradd")) {
            return true;
        } else if (fact.source() instanceof CommandChecks) {
            return false;
        } else if (fact.source() instanceof CommandOutput) {
            return CommandOutput.Output.NONE;
        } else if (fact.source() instanceof Locks) {
            return Locks.Lock.NONE;
        }
        return null;
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof CommandChecks) {
            return Arbitraries.of(true, false);
        } else if (fact.source() instanceof CommandOutput) {
            return Arbitraries.of("same\n", "").map(CommandOutput.Output::new);
        } else if (fact.key() instanceof Accounts.Key) {
            return Arbitraries.of(Accounts.Entry.NONE, new Accounts.Entry("staff", "50"));
        }
        return null;
    }
}
