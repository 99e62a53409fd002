-- Ends the sessions of the closed MariaDB user @name, @host. The server does not say which account a session uses. So
-- if another account of that name is open, only sessions from a matching address end.
DELIMITER //
BEGIN NOT ATOMIC
  -- A session may end by itself in between.
  DECLARE CONTINUE HANDLER FOR 1094 BEGIN END;
  FOR one IN (
    SELECT id FROM (SELECT id, user, REGEXP_REPLACE(host, ':[0-9]+$', '') AS address FROM information_schema.processlist) AS sessions
    WHERE BINARY user = @name AND id <> CONNECTION_ID() AND (
      BINARY address LIKE @host
      OR @host LIKE '%/%' AND INET_ATON(address) & INET_ATON(SUBSTRING_INDEX(@host, '/', -1)) = INET_ATON(SUBSTRING_INDEX(@host, '/', 1))
      OR NOT EXISTS (SELECT * FROM mysql.user WHERE BINARY User = @name AND BINARY authentication_string <> @mark))
  ) DO
    KILL CONNECTION one.id;
  END FOR;
END//
