type: object
additionalProperties: false
properties:
  sites:
    description: The sites, by their host name. Requests for other names get no answer.
    type: object
    propertyNames: {pattern: "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$"}
    additionalProperties:
      type: object
      additionalProperties: false
      dependentRequired: {owner: [root]}
      properties:
        names:
          description: More host names of the site.
          type: array
          items: {type: string, pattern: "^[a-z0-9*][a-z0-9.*-]*$"}
          default: []
        root: {description: The folder with the files of the site., $ref: "#/$defs/path"}
        owner:
          description: The user who puts the files there. suil then creates the folder for this user.
          type: string
        proxy:
          description: >-
            The address of an application, such as `127.0.0.1:8080`, or a list of several servers with the same
            application. If the site also has a `root`, the application only gets requests for which there is no file.
          anyOf: [{type: string}, {type: array, minItems: 1, items: {type: string}}]
        redirect:
          description: The address to which visitors are sent, such as `https://www.example.com`. The path is kept.
          type: string
          pattern: ^https?://\S+$
        tls:
          description: >-
            `acme` gets a certificate from Let's Encrypt, or from the authority in `acme`, and accepts its terms. To use
            your own, write `certificate` and `key` as PEM text; a new one must be valid today, and for the site's names.
            Without `tls`, the site is not encrypted.
          anyOf:
            - const: acme
            - type: object
              additionalProperties: false
              required: [certificate, key]
              properties:
                certificate: {description: The certificate with its chain., type: string}
                key: {description: "The private key, encrypted with `suil encrypt`.", type: string}
        paths:
          description: >-
            Parts of the site, by the start of their path, such as `/api/`. `/` is the whole site. The longest path that
            matches decides.
          type: object
          propertyNames: {pattern: "^(?!.*(//|/\\.\\.?(/|$)))/[A-Za-z0-9._~@/-]*$"}
          default: {}
          additionalProperties:
            type: object
            additionalProperties: false
            not: {type: object, required: [users, public]}
            properties:
              proxy:
                description: The address of the application that answers there, or a list of them. It gets the whole path.
                anyOf: [{type: string}, {type: array, minItems: 1, items: {type: string}}]
              users:
                description: >-
                  Who may visit this path and all below it: passwords by user name, for basic authentication. They may be
                  secrets. The host gets only their hashes. If it is empty, nobody may. Use it with `tls`.
                type: object
                propertyNames: {pattern: "^[A-Za-z0-9_][A-Za-z0-9_.@+-]*$"}
                additionalProperties: {type: [string, number], minLength: 1}
              realm:
                description: The name that browsers may show when they ask for the password.
                type: string
                pattern: "^(?!off$)[^\"$\\\\\\n]+$"
                default: Restricted
              public: {description: "Ask for no password here, although a shorter path has `users`.", type: boolean}
              settings:
                description: Other directives of its `location` block.
                $ref: "#/$defs/settings"
                default: {}
        headers:
          description: >-
            Response headers, besides those in `headers` for all sites. `no` leaves one out. For example,
            `Strict-Transport-Security: no` does not bind browsers to TLS. Write a value as it is sent, without quotes for
            nginx. `$name` is a variable of nginx, and `${dollar_sign}` is a `$` before a letter.
          $ref: "#/$defs/headers"
          default: {}
        settings:
          description: >-
            Other directives of the `server` block, in nginx's syntax. A mapping is a block, such as `location /news`.
            With `proxy`, a location goes to the application unless it has its own `root`, `return` or the like.
            `proxy_set_header` and `add_header` add to the module's headers, or replace the one with the same name.
          $ref: "#/$defs/settings"
          default: {}
        absent: {description: Remove the site., type: boolean}
  ports:
    description: The ports of all sites. The module `firewall` opens them.
    type: object
    additionalProperties: false
    properties:
      http: {description: The port without TLS., $ref: "#/$defs/port"}
      https: {description: The port with TLS., $ref: "#/$defs/port"}
  trusted_proxies:
    description: >-
      The addresses and networks of the load balancers in front of this host, such as
      `!LOOKUP {role: lb, field: deployment.ssh_host}`. nginx takes the visitor's address and scheme from their
      `X-Forwarded-For` and `X-Forwarded-Proto`, for its logs and limits, and for the application. It ignores these
      headers from everybody else, and drops their `Forwarded` and `X-Forwarded-Host`.
    type: array
    items: {type: string, pattern: "^([0-9]{1,3}([.][0-9]{1,3}){3}|[0-9a-fA-F.]*:[0-9a-fA-F.:]+)(/[0-9]+)?$"}
  acme:
    description: >-
      How to get certificates for the sites with `tls` set to `acme`. A timer renews them. If one has less than 14 days left,
      or half of `RENEW_DAYS` in `acme.settings` if that is less, every run warns and every apply tries to renew it.
    type: object
    additionalProperties: false
    properties:
      directory: {description: "The address of the authority, or `letsencrypt-test` to try it.", type: string}
      email: {description: A contact address for the certificate authority., type: string}
      ca_file:
        description: A file on the host with the certificate of the authority's own server. Only for a private authority.
        $ref: "#/$defs/path"
      settings:
        description: Other settings of dehydrated, such as `KEY_ALGO` or `EAB_KID`.
        type: object
        additionalProperties: {type: [string, number]}
  headers:
    description: Response headers for all sites.
    $ref: "#/$defs/headers"
  limits:
    description: >-
      Directives that limit what visitors of a site can do. They apply only to the sites in `sites`. Other sites, such
      as those that other packages install, have nginx's defaults and `settings`.
    type: object
    additionalProperties: {type: [string, number]}
  settings:
    description: >-
      Other directives of nginx.conf, with the blocks `events` and `http` as mappings. A list gives one line for each
      item.
    $ref: "#/$defs/settings"
  drop:
    description: >-
      Access rules of the host's own `nginx.conf` that [may be lost](../ready-modules.md#what-a-host-keeps), such as `deny`.
    type: array
    items: {type: string}
$defs:
  path: {type: string, pattern: ^/}
  port: {type: integer, minimum: 1, maximum: 65535}
  headers:
    type: object
    additionalProperties: {type: [string, boolean, "null"], pattern: '^\s*[^\r\n]*\s*$'}
  settings:
    type: object
    additionalProperties:
      anyOf:
        - type: [string, number, boolean, array, "null"]
        - $ref: "#/$defs/settings"
