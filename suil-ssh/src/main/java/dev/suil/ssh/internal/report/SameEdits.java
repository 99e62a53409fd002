package dev.suil.ssh.internal.report;

import dev.suil.diff.Difference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Joins the differences that add and remove the same lines, in files whose other lines differ between the nodes. */
final class SameEdits {

    private SameEdits() {}

    /** A joined difference has the diff of its first node. */
    static List<Difference> joined(List<Difference> differences) {
        Map<List<?>, List<Difference>> same = new LinkedHashMap<>();
        differences.forEach(
                one -> same.computeIfAbsent(key(one), any -> new ArrayList<>()).add(one));
        return same.values().stream().map(SameEdits::join).toList();
    }

    private static List<?> key(Difference one) {
        return Arrays.asList(
                one.kind(),
                one.module(),
                one.subject(),
                one.handlers(),
                one.doubt(),
                one.risk(),
                one.details().stream().map(SameEdits::edited).toList());
    }

    private static Difference.Detail edited(Difference.Detail detail) {
        String diff = detail.diff();
        return diff == null
                ? detail
                : new Difference.Detail(
                        detail.what(),
                        null,
                        null,
                        String.join(
                                "\n",
                                diff.lines()
                                        .filter(line -> !line.startsWith(" ") && !line.startsWith("@@"))
                                        .toList()));
    }

    private static Difference join(List<Difference> same) {
        Difference first = same.get(0);
        return new Difference(
                first.kind(),
                first.module(),
                first.subject(),
                first.details(),
                first.handlers(),
                first.doubt(),
                first.risk(),
                same.stream().flatMap(one -> one.causes().stream()).distinct().toList(),
                same.stream()
                        .flatMap(one -> one.nodes().stream())
                        .distinct()
                        .sorted()
                        .toList());
    }
}
