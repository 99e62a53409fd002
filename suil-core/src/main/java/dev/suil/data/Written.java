package dev.suil.data;

/**
 * Unresolved data, from one layer or merged from several. May contain lookup markers. Data from a single layer may also
 * contain merge tags and references.
 */
public sealed interface Written permits Value, WrittenMapping, WrittenSequence, Tagged, LookupMarker, Reference {

    /** The location where the value starts, or where its tag starts if it has one. */
    Origin origin();
}
