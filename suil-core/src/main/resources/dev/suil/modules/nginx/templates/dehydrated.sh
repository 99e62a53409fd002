CA={{ acme.directory | sh }}
CONTACT_EMAIL={{ acme.email | sh }}
CURL_OPTS={{ (acme.ca_file ? "--cacert " ~ acme.ca_file : "") | sh }}
HOOK=/etc/dehydrated/reload-nginx
LOCKFILE=/run/dehydrated.lock
{% for setting in acme.settings %}
{# A value with quotes or variables is written for the shell already. #}
{% set text = setting.value ~ "" %}
{{ setting.key }}={{ text contains '"' or text contains "'" or text contains "$" ? text : text | sh }}
{% endfor %}
