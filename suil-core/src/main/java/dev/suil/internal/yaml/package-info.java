/**
 * Reads YAML 1.2 into a {@code Written} tree, with the location of every value. Only this package uses
 * snakeyaml-engine.
 *
 * <p>Start with {@link dev.suil.internal.yaml.YamlReader}. It reads a file in these steps: {@code BlockReader} reads
 * simple files without the library. For all others, {@code SourceText} decodes the bytes, and {@code TagForms} hides
 * text that the library rejects, such as {@code !ENC[...]}. {@code TreeBuilder} builds the data from the library's
 * events. It uses {@code TagReader} for tags and secrets, {@code LookupReader} for lookups, and {@code MappingBuilder}
 * for duplicate keys and {@code <<}. {@code SyntaxProblems} explains the library's errors. May use: secret, support.
 */
@NullMarked
package dev.suil.internal.yaml;

import org.jspecify.annotations.NullMarked;
