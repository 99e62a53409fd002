# Prints where the running server differs from jail.local. Each call of fail2ban-client would start Python again.
import configparser, importlib.util, ipaddress, sys
# The package itself only sets up logging, which takes as long as all the rest.
sys.modules['fail2ban'] = importlib.util.module_from_spec(importlib.util.find_spec('fail2ban'))
from fail2ban.client.csocket import CSocket
from fail2ban.server.mytime import MyTime

def read(*paths, **options):
    parser = configparser.RawConfigParser(strict=False, inline_comment_prefixes=';', **options)
    parser.read(paths, encoding='utf-8')
    return parser

def ask(*words):
    failed, answer = server.send(words)
    return None if failed else answer

def networks(texts):
    for text in texts:
        try:
            yield ipaddress.ip_network(text, strict=False)
        except ValueError:
            pass

def differences(jail):
    actions = ask('get', jail, 'actions')
    if actions is None:
        yield 'does not run: see /var/log/fail2ban.log, and /etc/fail2ban/jail.d'
        return
    if not actions and declared.get(jail, 'action', fallback='default'):
        yield 'has no action, so it blocks nothing: restart fail2ban'
    for key in 'maxretry', 'bantime', 'findtime', 'ignoreip':
        wanted = declared.get(jail, key, fallback='')
        # What jail.conf sets for one jail wins over a setting for all.
        if not wanted or '%' in wanted or shipped.has_option(jail, key) and not own.has_option(jail, key):
            continue
        used = ask('get', jail, key)
        if key == 'ignoreip':
            if set(networks(wanted.replace(',', ' ').split())) - set(networks(map(str, used))):
                yield 'does not ignore all addresses in the data: see /etc/fail2ban/jail.d'
        elif used != MyTime.str2seconds(wanted):
            yield 'has %s %s: see /etc/fail2ban/jail.d' % (key, used)

declared = read('/etc/fail2ban/jail.local')
own = read('/etc/fail2ban/jail.local', default_section='')
shipped = read('/etc/fail2ban/jail.conf', default_section='')
try:
    server = CSocket(read('/etc/fail2ban/fail2ban.conf', '/etc/fail2ban/fail2ban.local').get('Definition', 'socket'))
except OSError:
    sys.exit('fail2ban does not answer')
wrong = []
for jail in declared.sections():
    if declared.get(jail, 'enabled', fallback='no').lower() in ('1', 'on', 'true', 'yes'):
        wrong += ['the jail %s %s' % (jail, text) for text in differences(jail)]
    elif declared.has_option(jail, 'enabled') and ask('get', jail, 'actions') is not None:
        wrong.append('the jail %s runs: see /etc/fail2ban/jail.d' % jail)
sys.exit('\n'.join(wrong) or None)
