WITH entries AS (
  SELECT lower(name) AS name, setting, sourcefile, sourceline, seqno, error FROM pg_file_settings
), declared AS (
  SELECT * FROM entries WHERE sourcefile IN (:'settings', :'secrets')
), compared AS (
  SELECT d.name, last.sourcefile, s.source, lower(d.setting) = lower(last.setting) AS stands,
    CASE s.vartype WHEN 'bool' THEN (lower(d.setting) ~ '^(on|t|y|1)') = (s.setting = 'on')
      ELSE lower(d.setting) IN (lower(s.setting), lower(current_setting(d.name, true))) END AS same
    FROM declared d LEFT JOIN pg_settings s ON lower(s.name) = d.name,
    LATERAL (SELECT * FROM entries WHERE name = d.name ORDER BY seqno DESC LIMIT 1) AS last
)
SELECT format('the server does not read %s: add include_dir = ''conf.d'' to postgresql.conf', :'settings')
  WHERE NOT EXISTS (SELECT FROM declared)
UNION SELECT format('the server reads %s instead of %s: remove the setting hba_file', current_setting('hba_file'), :'hba')
  WHERE current_setting('hba_file') <> :'hba' AND NOT EXISTS (SELECT FROM declared WHERE name = 'hba_file')
UNION SELECT CASE WHEN sourcefile LIKE '%/postgresql.auto.conf'
    THEN format('ALTER SYSTEM has set %1$s to another value: run ALTER SYSTEM RESET %1$s, then SELECT pg_reload_conf()', name)
    ELSE format('%s sets %s to another value: remove it there', sourcefile, name) END
  FROM compared WHERE sourcefile NOT IN (:'settings', :'secrets') AND NOT stands AND same IS NOT TRUE
UNION SELECT CASE source WHEN 'global'
    THEN format('ALTER ROLE ALL has set %1$s to another value: run ALTER ROLE ALL RESET %1$s', name)
    ELSE format('the command line of the server sets %s to another value: see pg_ctl.conf', name) END
  FROM compared WHERE source IN ('global', 'command line') AND NOT same
UNION SELECT format('%s: %s, or needs a restart', name, error) FROM declared WHERE error IS NOT NULL
UNION SELECT format('%s, line %s: %s', sourcefile, sourceline, error)
  FROM entries WHERE name IS NULL AND sourcefile IS NOT NULL
UNION SELECT format('pg_hba.conf, line %s: %s', line_number, error) FROM pg_hba_file_rules WHERE error IS NOT NULL
UNION SELECT format('%s has changed since the server read it: reload the server', file)
  FROM unnest(ARRAY[:'settings', :'secrets', :'hba']) AS file WHERE (pg_stat_file(file, true)).modification > pg_conf_load_time()
ORDER BY 1
