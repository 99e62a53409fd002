/**
 * Data with source locations, in two forms. {@link dev.suil.data.Written} is data as written, with tags, lookup markers
 * and secrets. {@link dev.suil.data.Value} is resolved data, without tags and markers, so a method that takes a
 * {@code Value} never gets half-resolved data. Data that is written without tags and markers is a {@code Value} from
 * the start, and is shared instead of copied.
 */
@NullMarked
package dev.suil.data;

import org.jspecify.annotations.NullMarked;
