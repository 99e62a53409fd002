package dev.suil.internal.module.yaml;

import dev.suil.internal.module.Configuration;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.config.TypeRecord;
import dev.suil.internal.problem.Problems;
import dev.suil.internal.template.Templates;
import java.io.IOException;
import java.util.Map;

/** Loads a module that is written in YAML. */
public record YamlModules(ModuleFolder folder, String digest, ModuleScope scope, Configuration configuration) {

    /** @param complete whether {@code types} is complete; if not, there may be others in jars that are not loaded */
    public LoadedModule load(Map<String, TypeRecord> types, boolean complete, Problems problems) throws IOException {
        Templates templates = ModuleContent.templates(folder);
        byte[] bytes = folder.read(".", ModuleYaml.FILE).orElse(new byte[0]);
        ModuleYaml yaml = ModuleYaml.read(bytes, folder, templates, types, complete, problems);
        return new YamlModule(
                digest,
                folder,
                templates,
                yaml,
                new NameCheck(folder, templates, yaml),
                new KeyCheck(templates, yaml, scope),
                new Definitions(scope, yaml.facts(), yaml.vars(), null),
                configuration,
                new LastResults(folder),
                new Surprises(folder, templates, yaml, scope.schema()));
    }
}
