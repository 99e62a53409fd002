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
      dependentRequired: {health_text: [health]}
      if: {required: [absent], properties: {absent: {const: true}}}
      else:
        required: [version, command]
        anyOf: [{required: [url]}, {required: [repository]}]
      properties:
        version:
          description: >-
            The version to run: a tag or a full commit id of the repository, or what `{version}` stands for in `url`. The
            last three versions stay on the host, so returning to one needs no download.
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
        build:
          description: >-
            A shell command that installs dependencies or compiles, such as `npm ci`. It runs as root in the folder of each
            release, before the steps of `before_switch`. If you edit it, it runs again, and the application restarts.
          type: string
        command:
          description: >-
            The command that runs the application, as in systemd's `ExecStart`: `java -jar shop.jar`. It runs in the folder
            of the release, and a path such as `bin/shop` is relative to it. A `%` stays as it is, except in `%%` and in
            systemd's folders, such as `%S/`. Write `$$` for `$`.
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
          $ref: "#/$defs/address"
        health_text:
          description: Text that the answer of `health` must contain. `{version}` stands for the version.
          $ref: "#/$defs/text"
        timeout: {description: How many seconds to wait for `health` to answer., type: integer, minimum: 1, default: 60}
        settings:
          description: "More lines for the section `[Service]`, such as `MemoryMax: 1G`."
          $ref: "#/$defs/settings"
          default: {}
        before_switch:
          description: >-
            Steps by name, such as a database migration. They run in order, when a new version is unpacked and the old one
            still runs, with the user, variables and limits of the application. If one fails, the old version stays.
          $ref: "#/$defs/named"
          default: {}
          additionalProperties:
            type: object
            additionalProperties: false
            required: [command]
            properties:
              command: {description: The command. It runs in the folder of the new release., $ref: "#/$defs/command"}
              once: {description: Run it on one host of the role. The others wait for it., type: boolean, default: no}
              reversible:
                description: >-
                  Whether the old version still works after this step. Only then does suil roll back to it if the new one
                  fails.
                type: boolean
                default: no
              timeout: {description: How many seconds it may take., type: integer, minimum: 1, default: 600}
        processes:
          description: >-
            More services from the same release, by name. `worker` of `shop` is the service `shop-worker`. They restart after
            the main one has passed its check. A process that leaves the data is stopped and removed.
          $ref: "#/$defs/named"
          default: {}
          additionalProperties:
            type: object
            additionalProperties: false
            required: [command]
            dependentRequired: {health_text: [health]}
            properties:
              command: {description: The command., $ref: "#/$defs/command"}
              health:
                description: As for the application. Without it, the process must last for `grace` seconds.
                $ref: "#/$defs/address"
              health_text: {description: As for the application., $ref: "#/$defs/text"}
              timeout: {description: How many seconds to wait for `health` to answer., type: integer, minimum: 1, default: 60}
              grace:
                description: "Without `health`: how many seconds the process must run to count as started."
                type: integer
                minimum: 1
                default: 3
              settings:
                description: >-
                  More lines for `[Service]`. It also gets the application's, except those about starting and stopping, such
                  as `Type` and `ExecStartPre`.
                $ref: "#/$defs/settings"
                default: {}
        timers:
          description: >-
            Commands that run at set times in the current release, on every host, by name. `report` of `shop` is
            `shop-report.timer`. A timer that leaves the data is removed.
          $ref: "#/$defs/named"
          default: {}
          additionalProperties:
            type: object
            additionalProperties: false
            required: [command, schedule]
            properties:
              command: {description: The command., $ref: "#/$defs/command"}
              schedule:
                description: "When it runs, as in systemd's `OnCalendar`: `daily`, `Mon 04:30`, or `*:0/15` for every 15 minutes."
                type: string
                pattern: "^[A-Za-z0-9*@][A-Za-z0-9 ,.:*/~+_-]*$"
              settings: {description: As for a process., $ref: "#/$defs/settings", default: {}}
        absent: {description: Remove the application. Its user and `/var/lib/app/NAME` stay., type: boolean, default: no}
$defs:
  named: {type: object, propertyNames: {pattern: "^[a-z][a-z0-9-]{0,30}$"}}
  address: {type: string, pattern: "^https?://[^\\s%$\"']+$"}
  text: {type: string, pattern: "^[^\\n]+$"}
  # One line
  command: {type: string, pattern: "^(?=\\S)[^\\n]+\\n?$"}
  settings: {type: object, additionalProperties: {type: [string, number, boolean, array]}}
