# After postgresql-in-use: the role clerk has privileges in hr that are not in the owner's list for a table.
# shellcheck shell=sh
runuser -u postgres -- psql -q -v ON_ERROR_STOP=1 --cluster "$(ls /etc/postgresql)/main" hr <<'END'
CREATE ROLE clerk LOGIN; CREATE ROLE boss; CREATE ROLE report LOGIN; CREATE ROLE guest;
GRANT SELECT (name), UPDATE (pay) ON staff TO clerk;
ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT INSERT ON TABLES TO clerk;
ALTER DEFAULT PRIVILEGES FOR ROLE boss GRANT SELECT ON TABLES TO clerk;
CREATE FUNCTION pay() RETURNS int SECURITY DEFINER LANGUAGE sql AS 'SELECT max(pay) FROM staff';
REVOKE ALL ON FUNCTION pay FROM PUBLIC;
GRANT EXECUTE ON FUNCTION pay TO clerk;
GRANT DELETE ON staff TO boss WITH GRANT OPTION;
GRANT SELECT ON staff TO report WITH GRANT OPTION;
SET ROLE boss; GRANT DELETE ON staff TO clerk;
SET ROLE report; GRANT SELECT ON staff TO guest;
END
