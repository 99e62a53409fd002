/**
 * What the tests of all Maven modules share. A test names its {@link dev.suil.testing.Tier} and
 * {@link dev.suil.testing.Subject} in tags, and declares its {@link dev.suil.testing.Needs}.
 */
package dev.suil.testing;
