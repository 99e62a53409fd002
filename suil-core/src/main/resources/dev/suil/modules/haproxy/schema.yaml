type: object
additionalProperties: false
properties:
  frontends:
    description: What visitors connect to, by a name of your choice.
    $ref: "#/$defs/named"
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        port:
          description: The port. Default `80`; with `tls` it is `443`, and port 80 redirects to it.
          type: integer
          minimum: 1
          maximum: 65535
        tls: {description: Use TLS with the certificates in `certificates`., type: boolean}
        backend: {description: The name of the backend that answers., type: string}
        hosts:
          description: Other backends, by the host names for which they answer.
          type: object
          additionalProperties: {type: string}
        settings:
          description: >-
            Other lines of the section `frontend`. Servers get only the visitor's address in `X-Forwarded-For`, and no
            `Forwarded`, `X-Forwarded-Host` or `X-Real-IP` of a visitor, unless these lines or `settings.defaults` name that header
            or `set-src`. Behind a CDN, `option: forwardfor` keeps all that it sent.
          $ref: "#/$defs/settings"
        absent: {description: Remove the frontend., type: boolean}
  backends:
    description: Groups of servers with the same application, by a name of your choice.
    $ref: "#/$defs/named"
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        servers:
          description: >-
            The servers, such as `192.0.2.1:80`, or with a name as `web-01 192.0.2.1:80`. This finds all hosts with the
            module `nginx`: `!LOOKUP {field: nginx.ports.http, format: "{node} {node}:{value}"}`. An apply refuses a
            name that does not resolve. At a later start, haproxy goes on without that server until its name resolves.
          type: array
          items: {type: string}
        check:
          description: >-
            An address that a healthy server answers, such as `http://www.example.com/health`. Without it, a server is
            healthy if it accepts connections.
          type: string
          pattern: ^http://[^/\s]+/\S*$
        mode: {description: "`tcp` for anything other than web sites.", enum: [http, tcp], default: http}
        settings: {description: Other lines of the section `backend`., $ref: "#/$defs/settings"}
        absent: {description: Remove the backend., type: boolean}
  certificates:
    description: Certificates by name. Visitors get the one for the host name that they ask for.
    type: object
    propertyNames: {pattern: "^[a-z0-9][a-z0-9.-]*$"}
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        certificate: {description: The certificate with its chain., type: string}
        key: {description: "The private key, encrypted with `suil encrypt`.", type: string}
        absent: {description: Remove the certificate., type: boolean}
  settings:
    description: >-
      Other lines of the sections `global` and `defaults`. A list gives one line for each item. All `settings` are in
      haproxy's syntax, in which `#` starts a comment.
    type: object
    additionalProperties: false
    properties:
      global: {description: Settings of the process., $ref: "#/$defs/settings"}
      defaults: {description: Settings of all frontends and backends., $ref: "#/$defs/settings"}
$defs:
  named: {type: object, propertyNames: {pattern: "^[A-Za-z0-9_.-]+$"}}
  settings: {type: object, additionalProperties: {type: [string, number, boolean, array, "null"]}, default: {}}
