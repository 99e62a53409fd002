package dev.suil.cli.modules;

import dev.suil.cli.testing.Debs;
import dev.suil.testing.Needs;

/** The same modules on Debian 13. */
@Needs(hosts = "web-01@trixie", packages = Debs.ROLES)
final class RealNodesRolesOnTrixieTest extends RealNodesRolesTest {}
