# After mariadb-in-use: one account logs in with ed25519, and one has the grant option and a limit.
# shellcheck shell=sh
mariadb <<'END'
INSTALL SONAME 'auth_ed25519';
CREATE USER strong@localhost IDENTIFIED VIA ed25519 USING PASSWORD('old-secret');
GRANT SELECT ON *.* TO report@localhost IDENTIFIED BY 'report' WITH GRANT OPTION MAX_USER_CONNECTIONS 3;
END
