package dev.suil.internal.support.data;

import dev.suil.data.Origin;
import dev.suil.data.Written;

/** A value with a merge tag. Exists only in layers, not in merged data. */
public record Tagged(Tag tag, Written value, Origin origin) implements Written {}
