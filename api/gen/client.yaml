# oapi-codegen: the types of ../openapi.yaml, which the server shares, and the client's calls
package: client
output: ../client/client.gen.go
generate: {models: true, client: true}
output-options:
  prefer-skip-optional-pointer: true
  prefer-skip-optional-pointer-with-omitzero: true
  skip-prune: true
  client-type-name: Raw
  user-templates:
    client-with-responses.tmpl: |
      // Answer reads every response, so no type is generated for each.
  overlay: {path: overlay.yaml}
compatibility: {always-prefix-enum-values: true}
