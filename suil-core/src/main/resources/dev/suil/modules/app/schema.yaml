type: object
additionalProperties: false
properties:
  settings:
    description: >-
      Settings for the `[Service]` section of all services. By default they can write only to their own folder
      `/var/lib/app/NAME`.
    $ref: "#/$defs/settings"
  apps:
    description: The applications, by name. An application runs as a user and as a service with this name.
    type: object
    propertyNames: {pattern: "^[a-z][a-z0-9-]{0,30}$"}
    additionalProperties:
      type: object
      additionalProperties: false
      if: {required: [absent], properties: {absent: {const: true}}}
      else:
        required: [version, command]
        anyOf: [{required: [url]}, {required: [repository]}]
      properties:
        version:
          description: >-
            The version to run: a tag or a full commit id of the repository, or what `{version}` stands for in `url`. The
            last three versions stay on the host, so you can go back without a download.
          type: [string, number]
          pattern: "^[A-Za-z0-9][A-Za-z0-9._+-]*$"
        url:
          description: >-
            The address of an archive. `{version}` stands for the version. `file:///...` is an archive on the host, which a
            module of your own can copy there.
          type: string
        checksums:
          description: "The digest of each archive, by version: `sha256:` and hex digits. Required, except for `file:///...`."
          type: object
          additionalProperties: {type: string}
        strip: {description: The number of leading folders to remove from the names in the archive., type: integer, default: 0}
        repository: {description: The address of a Git repository. Use this or `url`., type: string}
        ssh_key: {description: "For a repository over SSH: a private key that can read it.", type: string}
        host_key: {description: "For a repository over SSH: the public key of its server.", type: string}
        packages:
          description: Packages that the application needs, such as `default-jre-headless`.
          type: array
          items: {type: string}
          default: []
        command:
          description: >-
            The command that runs the application, as in systemd's `ExecStart`: `java -jar shop.jar`. It runs in the folder
            of the release, and a path such as `bin/shop` is relative to it. Write `%%` for `%`, and `$$` for `$`.
          type: string
        environment:
          description: Variables for the application. They may be secrets.
          type: object
          propertyNames: {pattern: "^[A-Za-z_][A-Za-z0-9_]*$"}
          additionalProperties: {type: [string, number, boolean]}
          default: {}
        health:
          description: >-
            A web address that answers when the application works. If a new version does not answer, the run fails. On this
            host, only an answer of the application's own processes counts, directly or through a proxy.
          type: string
          pattern: "^https?://[^\\s%$\"']+$"
        timeout: {description: How many seconds to wait for `health` to answer., type: integer, minimum: 1, default: 60}
        settings:
          description: "More lines for the section `[Service]`, such as `MemoryMax: 1G`."
          $ref: "#/$defs/settings"
          default: {}
        absent: {description: Remove the application. Its user and `/var/lib/app/NAME` stay., type: boolean, default: no}
$defs:
  settings: {type: object, additionalProperties: {type: [string, number, boolean, array]}}
