package dev.suil.internal.plan;

import dev.suil.internal.types.remark.Assertion;
import dev.suil.internal.types.remark.Remark;
import dev.suil.internal.types.remark.Risk;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.List;

/** Evaluates the assertions and risks that modules declare. */
public final class Remarks {

    private Remarks() {}

    /**
     * An assertion with its result.
     *
     * @param obstacles what is in the way; empty if it holds
     */
    public record Verdict(String module, DeclaredResource declared, List<String> obstacles) {
        /** The assertion's name in messages and in the host's state. */
        public String id() {
            return declared.resource().id().toString();
        }
    }

    /** Whether {@code item} has nothing on the host, because it is an assertion or a risk. */
    public static boolean isRemark(Desired.Item item) {
        return item.applied() instanceof Remark;
    }

    /** The verdicts on the assertions of all touched modules. */
    public static List<Verdict> verdicts(List<Desired> desired, Facts facts) {
        List<Verdict> verdicts = new ArrayList<>();
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                if (module.touched() && item.declared().resource() instanceof Assertion assertion) {
                    verdicts.add(new Verdict(module.module(), item.declared(), assertion.findings(facts)));
                }
            }
        }
        return verdicts;
    }

    static List<String> risks(Desired module, Facts facts) {
        List<String> risks = new ArrayList<>();
        for (Desired.Item item : module.resources()) {
            if (item.declared().resource() instanceof Risk risk) {
                risks.addAll(risk.findings(facts));
            }
        }
        return risks;
    }
}
