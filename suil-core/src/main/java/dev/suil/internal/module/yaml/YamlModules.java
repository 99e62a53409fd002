package dev.suil.internal.module.yaml;

import dev.suil.internal.module.Configuration;
import dev.suil.internal.module.FormatTwoValues;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.template.Templates;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Loads a module that is written in YAML. */
public record YamlModules(
        ModuleFolder folder, String digest, ModuleScope scope, Configuration configuration, FormatTwoValues formatTwo) {

    /** @param complete whether {@code types} is complete; if not, there may be others in jars that are not loaded */
    public LoadedModule load(Map<String, TypeRecord> types, boolean complete, Problems problems) throws IOException {
        Templates templates = ModuleContent.templates(folder);
        byte[] bytes = folder.read(".", ModuleYaml.FILE).orElse(new byte[0]);
        ModuleYaml yaml = ModuleYaml.read(bytes, folder, templates, types, complete, problems);
        Lazy<ModuleReads> reads = new Lazy<>(() -> new ModuleReads(folder, templates, yaml));
        return new YamlModule(
                digest,
                folder,
                templates,
                yaml,
                reads,
                new Lazy<>(() -> new KeyCheck(reads.get(), yaml, scope)),
                new Definitions(scope, yaml.facts(), yaml.vars(), secrets(yaml), null, null),
                configuration,
                new LastResults(folder),
                new Surprises(folder, templates, yaml, scope.schema()),
                formatTwo);
    }

    private static List<Secrets.Use> secrets(ModuleYaml yaml) {
        List<Secrets.Use> found = new ArrayList<>();
        yaml.allVars().forEach(one -> found.addAll(Secrets.find(null, one.value(), one.path())));
        YamlItem.written(yaml.items())
                .forEach(value -> found.addAll(Secrets.find(null, value, ItemReader.RESOURCES.child("each"))));
        return List.copyOf(found);
    }
}
