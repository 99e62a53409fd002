package dev.suil.workspace;

/** @deprecated use {@link dev.suil.LayerSource} */
@Deprecated
public interface LayerSource extends dev.suil.LayerSource {}
