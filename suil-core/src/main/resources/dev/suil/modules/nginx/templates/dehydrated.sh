CA={{ acme.directory | sh }}
CONTACT_EMAIL={{ acme.email | sh }}
CURL_OPTS={{ ("--cacert " ~ acme.ca_file if acme.ca_file else "") | sh }}
HOOK=/etc/dehydrated/reload-nginx
LOCKFILE=/run/dehydrated.lock
{% for name, value in acme.settings.items() %}
{# A value with quotes or variables is written for the shell already. #}
{% set text = value ~ "" %}
{{ name }}={{ text if '"' in text or "'" in text or "$" in text else text | sh }}
{% endfor %}
