description: Copies the archives of the application to the host
templates: jinja
resources:
  - directory: /srv/releases
    source: releases
