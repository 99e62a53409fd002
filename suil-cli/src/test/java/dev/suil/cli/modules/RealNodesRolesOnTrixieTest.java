package dev.suil.cli.modules;

import dev.suil.cli.testing.Debs;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import org.junit.jupiter.api.Tag;

/** The same modules on Debian 13. */
@Tag(Tier.LONG)
@Needs(hosts = "web-01@trixie", packages = Debs.ROLES)
final class RealNodesRolesOnTrixieTest extends RealNodesRolesTest {}
