package dev.suil.cli.modules;

import dev.suil.cli.testing.Debs;
import dev.suil.testing.Needs;

/** The same shop, with the other release on each host. */
@Needs(
        hosts = {"lb-01@trixie", "web-01", "web-02@trixie", "store-01@trixie", "ops-01"},
        packages = {Debs.READY, "strace"})
final class RealNodesShopOnTrixieTest extends RealNodesShopTest {}
