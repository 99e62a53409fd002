# Ansible's modules in suil, for 'suil import ansible', 'suil help' and the hints of errors.
# A key lists all spellings of a name. A parameter that its row lacks makes the task a gap.
#
#   write, hint   what to write instead: an item, or a sentence
#   ready         the ready module that does the same job
#   fields        the field for each parameter. The first one is the resource type. Without it, each task is a gap
#   same          parameters that keep their name. The import's code converts those that the type lacks
#   states        the fields for each value of 'state'
#   defaults      Ansible's defaults, where suil has others
#   removal       the fields that count only with 'absent'
#   identity      the other fields that count with 'absent'
#   ignored       parameters that do not change what the host ends up with, apart from backup copies
#   neutral       parameters that need no field if they have this value

apt package dnf dnf5 yum:
  write: "package: NAME"
  fields:
    name pkg package: package
    update_cache update-cache expire-cache: update_cache
    default_release default-release: default_release
    install_recommends install-recommends: install_recommends
  same: [cache_valid_time, purge, autoremove, upgrade, deb]
  states: {present installed: {}, latest: {latest: yes}, absent removed: {absent: yes}}
  removal: [purge]
  identity: [autoremove]
  ignored: [force_apt_get, lock_timeout, update_cache_retries, update_cache_retry_max_delay, allow_downgrade, allow-downgrade,
            allow_downgrades, allow-downgrades, autoclean, clean]
  neutral: {force only_upgrade allow_unauthenticated allow-unauthenticated disable_gpg_check: no, use: auto}

apt_repository:
  write: "repository: NAME"
  fields: {filename: line, repo: text, update_cache update-cache: update_cache}
  same: [mode]
  states: {present: {}}
  ignored: [update_cache_retries, update_cache_retry_max_delay, install_python_apt, validate_certs, codename]

apt_key:
  write: "repository: NAME"
  fields: {url: command}
  same: [id, keyring]
  states: {present: {}}
  neutral: {validate_certs: yes}

deb822_repository:
  write: "repository: NAME"
  fields: {name: file}
  same: [uris, suites, components, types, architectures, signed_by, enabled, trusted, languages, targets, pdiffs, by_hash, allow_insecure,
         allow_weak, allow_downgrade_to_insecure, check_date, check_valid_until, date_max_future, inrelease_path, mode]
  states: {present: {}, absent: {absent: yes}}
  defaults: {types: deb, mode: "0644"}
  ignored: [install_python_debian]

debconf:
  write: "{package: NAME, debconf: {QUESTION: ANSWER}}"
  fields: {name pkg: command, question selection setting: question, value answer: value}
  same: [vtype]
  neutral: {unseen: no}

service systemd systemd_service:
  write: "service: NAME"
  fields: {name service unit: service, daemon_reload daemon-reload: daemon_reload}
  same: [enabled, masked]
  states: {started running: {running: yes}, stopped: {running: no}}
  ignored: [sleep, no_block]
  neutral: {scope: system, use: auto, force daemon_reexec daemon-reexec: no}

copy:
  write: "file: PATH"
  fields: {dest: file, src: source, force thirsty: force}
  same: [content, owner, group, mode, directory_mode, validate, follow, remote_src]
  ignored: [backup, unsafe_writes]
  neutral: {local_follow decrypt: yes}

file:
  fields: {path dest name: file, src: target}
  same: [state, owner, group, mode, recurse, force, follow, modification_time, access_time]
  ignored: [unsafe_writes]

template:
  write: "{file: PATH, template: FILE}"
  fields: {dest: file, src: template}
  same: [owner, group, mode, validate, force, follow]
  ignored: [backup, unsafe_writes]
  neutral: {trim_blocks: yes, lstrip_blocks: no, output_encoding: utf-8}

get_url:
  write: "{file: PATH, url: URL}"
  fields: {dest: file, force thirsty: force}
  same: [url, checksum, sha256sum, owner, group, mode, validate_certs]
  ignored: [backup, timeout, tmp_dest, unsafe_writes, http_agent, unredirected_headers, force_basic_auth]
  neutral: {use_proxy use_netrc decompress: yes, use_gssapi: no}

unarchive:
  write: "archive: FOLDER"
  fields: {dest: archive, src: source}
  same: [remote_src, copy, creates, owner, group, mode, extra_opts, include, validate_certs]
  ignored: [list_files, io_buffer_size, unsafe_writes]
  neutral: {keep_newer: no, decrypt: yes}

lineinfile:
  write: "line: PATH"
  fields: {path dest destfile name: line, regexp regex: match, line value: text, insertafter: after, insertbefore: before}
  same: [search_string, backrefs, firstmatch, create, validate, owner, group, mode]
  states: &presence {present: {}, absent: {absent: yes}}
  identity: [match, text, search_string, validate, owner, group, mode]
  ignored: [backup, unsafe_writes]

blockinfile:
  write: "block: PATH"
  fields: {path dest destfile name: block, block content: content, insertafter: after, insertbefore: before}
  same: [marker, create, validate, prepend_newline, append_newline, owner, group, mode]
  states: *presence
  defaults: {marker: "# {mark} ANSIBLE MANAGED BLOCK"}
  identity: [marker, validate, owner, group, mode]
  ignored: [backup, unsafe_writes]
  neutral: {marker_begin: BEGIN, marker_end: END}

ini_file:
  write: "{line: PATH, section: SECTION, text: KEY = VALUE, match: ^KEY *=, create: yes}"
  fields: {path dest: line}
  same: [section, option, value, no_extra_spaces, modify_inactive_option, create, owner, group, mode]
  states: *presence
  defaults: {create: yes}
  identity: [section, option]
  ignored: [backup, unsafe_writes]
  neutral: {exclusive: yes, allow_no_value ignore_spaces follow: no}

replace:
  fields: {path dest destfile name: replace, regexp: match, replace: text}
  same: [validate, owner, group, mode]
  defaults: {text: ""}
  ignored: [backup, unsafe_writes]
  neutral: {encoding: utf-8}

command:
  fields: {cmd argv _raw_params: command}
  same: [creates, removes, chdir, stdin]
  ignored: [warn]
  neutral: {stdin_add_newline strip_empty_ends expand_argument_vars: yes}

shell:
  write: "command: COMMAND"
  fields: {cmd _raw_params: command}
  same: [creates, removes, chdir, stdin, executable]
  ignored: [warn]
  neutral: {stdin_add_newline: yes}

git:
  fields: {dest: git, repo name: repository, recursive: submodules, accept_hostkey accept_newhostkey: accept_hostkey}
  same: [version, update, force, depth, key_file]
  defaults: {update: yes}
  neutral: {clone: yes, remote: origin, bare track_submodules verify_commit single_branch: no}

user:
  fields: {name user: user, create_home createhome: create_home, remove: remove_home}
  same: [uid, group, groups, append, comment, home, shell, system, password, update_password, password_lock, password_expire_max,
         password_expire_min, password_expire_warn]
  states: *presence
  removal: [remove_home]
  neutral: {generate_ssh_key move_home non_unique local force: no}

group:
  fields: {name: group}
  same: [gid, system]
  states: *presence
  neutral: {non_unique local force: no}

authorized_key:
  fields: {user: authorized_key, key_options: options, exclusive: exact}
  same: [key]
  states: *presence
  identity: [key]
  neutral: {manage_dir validate_certs: yes, follow: no}

cron:
  fields: {name: cron, job value: command, day dom: day, weekday dow: weekday, special_time: schedule}
  same: [user, minute, hour, month, disabled, cron_file]
  states: *presence
  identity: [user, cron_file]
  ignored: [backup]
  neutral: {env: no}

sysctl:
  fields: {name key: sysctl, value val: value, sysctl_file: file, ignoreerrors: optional}
  same: [reload, sysctl_set]
  states: *presence
  defaults: {file: /etc/sysctl.conf}
  identity: [file]

mount:
  fields: {path name: mount, src: device, fstype: type, opts: options, passno: pass}
  same: [dump]
  states: {present: {}, mounted: {mounted: yes}, absent: {absent: yes}}
  ignored: [backup]
  neutral: {boot: yes, fstab: /etc/fstab}

hostname: {fields: {name: hostname}, ignored: [use]}
timezone: {fields: {name: timezone}}
locale_gen: {write: "locale: NAME", fields: {name: locale}, states: *presence}
alternatives: {write: "alternative: NAME", fields: {name: alternative}, same: [path], states: {selected: {}}}

apache2_module:
  write: "{command: a2enmod NAME, creates: /etc/apache2/mods-enabled/NAME.load}"
  fields: {name: command}
  states: *presence
  ignored: [ignore_configcheck]

uri:
  write: "http: URL"
  fields: {url: http, status_code: status}
  ignored: [return_content, timeout]
  neutral: {method: GET, validate_certs: yes}

wait_for:
  fields: {port path: wait_for}
  same: [host, timeout]
  states: {started present: {}}
  defaults: {timeout: 300}
  ignored: [delay, sleep, connect_timeout, msg]

postgresql_user:
  ready: postgresql
  fields: {name user: postgresql_user, role_attr_flags: attributes, port login_port: port}
  same: [password]
  states: *presence
  identity: [port]
  ignored: [db, login_db]
  neutral: {encrypted: yes, login_user login: postgres, login_host host: localhost}

postgresql_db:
  write: "postgresql_database: NAME"
  ready: postgresql
  fields: {name db: postgresql_database, lc_collate: locale, port login_port: port}
  same: [owner, encoding, lc_ctype]
  states: {present: {}, absent: {absent: yes, remove_data: yes}}
  identity: [port]
  neutral: {template: template0, login_user login: postgres, login_host host: localhost}

postgresql_ext:
  write: "{postgresql_database: NAME, extensions: [EXTENSION]}"
  ready: postgresql
  fields: {db login_db: postgresql_database, name ext: extensions, port login_port: port}
  states: {present: {}}
  neutral: {login_user login: postgres, login_host host: localhost, cascade: no}

postgresql_privs:
  write: "{postgresql_user: NAME, privileges: {DATABASE: read}}"
  ready: postgresql
  fields: {database db login_db: command, roles role: roles, privs priv: privileges, objs obj: objects, grant_option admin_option: grant_option,
           port login_port: port}
  same: [type, schema, target_roles]
  states: *presence
  defaults: {type: table, schema: public}
  identity: [roles, privileges, objects, port, type, schema, target_roles, grant_option]
  ignored: [trust_input]
  neutral: {login_user login: postgres, login_host host: localhost, fail_on_role: yes}

mysql_db:
  write: "mariadb_database: NAME"
  ready: mariadb
  fields: {name db: mariadb_database, encoding: charset}
  same: [collation]
  states: {present: {}, absent: {absent: yes, remove_data: yes}}
  ignored: [login_unix_socket]
  neutral: {login_user: root, login_host: localhost}

mysql_user:
  write: "mariadb_user: NAME"
  ready: mariadb
  fields: {name user: mariadb_user, priv: privileges}
  same: [password, host]
  states: *presence
  identity: [host]
  ignored: [login_unix_socket, column_case_sensitive]
  neutral: {login_user: root, login_host: localhost, append_privs host_all encrypted: no, update_password: always}

stat:
  hint: "write 'NAME: {path: PATH}' under 'facts' of the module"
  fields: {path dest name: path}
  ignored: [get_checksum, get_md5, get_mime, get_attributes, checksum_algorithm]
  neutral: {follow: no}

slurp:
  hint: "write 'NAME: {command: [cat, PATH]}' under 'facts' of the module"
  fields: {src path: path}

assert: {fields: {fail_msg msg: assert}, same: [that], ignored: [quiet, success_msg]}
fail: {write: "{assert: TEXT, that: CONDITION}", fields: {msg: assert}}

# The import reads these itself.
set_fact include_vars: {hint: "write the values under 'vars' of the module, or into its data"}
include_tasks import_tasks: {hint: "write the items into the module, as a group with its own 'resources'"}
include_role import_role: {hint: "make the role a module, and name it in 'modules' or in requires.yaml"}
debug:
  hint: >-
    write '{file: /run/debug, content: "{{ VARIABLE | json }}"}', and a dry run shows the value. For data, use
    'suil config --node NODE'

# These are gaps.
apk zypper pacman: {write: "package: NAME"}
yum_repository zypper_repository rpm_key: {write: "repository: NAME"}
dpkg_selections: {write: "{package: NAME, hold: yes}"}
raw script exec: {write: "command: COMMAND"}
synchronize: {write: "{directory: PATH, source: FOLDER, sync: yes}"}
known_hosts: {write: "{known_host: NAME, key: KEY}"}
ufw firewalld iptables: {write: "firewall: NAME", ready: firewall}
docker_compose docker_compose_v2 docker_container podman_container: {write: "compose: NAME"}
seboolean: {write: "selinux_boolean: NAME"}
seport: {write: "selinux_port: PORT"}
sefcontext: {write: "selinux_fcontext: PATTERN"}
npm yarn bundler composer django_manage deploy_helper: {write: "{command: COMMAND, triggers: VERSION}", ready: app}
find: {hint: "write '{directory: PATH, purge: yes}' to remove other files, or a 'command' under 'facts' of the module to list them"}
getent package_facts service_facts: {hint: "write a 'users', 'package' or 'service' fact under 'facts' of the module"}
fetch: {hint: "run 'suil exec --node NODE --output DIR cat PATH' instead; it writes the file DIR/NODE"}
reboot:
  hint: >-
    write '{command: "true", triggers: REASON, notify: reboot}' to reboot once for each REASON, or add 'notify: reboot' to the item
    that needs it
pip:
  ready: app
  hint: >-
    write '{command: "python3 -m venv FOLDER && FOLDER/bin/pip install PACKAGE", triggers: PACKAGE}' instead; Debian needs the package
    python3-venv
