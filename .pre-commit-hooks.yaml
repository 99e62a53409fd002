# Hooks for pre-commit. They run the suil on your PATH, and need no key and no host.
- id: suil-validate
  name: suil validate
  description: Fails for errors, warnings and passwords in plain text.
  entry: suil validate --strict
  language: system
  pass_filenames: false
  # A deleted file can break the workspace too, and pre-commit does not count it as changed.
  always_run: true
- id: suil-test
  name: suil test
  description: Runs the tests of the workspace's modules.
  entry: suil test
  language: system
  pass_filenames: false
  files: (^|/)modules/
