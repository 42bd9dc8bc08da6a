# oapi-codegen: the server side of ../openapi.yaml
package: gen
output: api.gen.go
generate: {echo-server: true, strict-server: true}
output-options:
  prefer-skip-optional-pointer: true
  prefer-skip-optional-pointer-with-omitzero: true
  skip-prune: true
  exclude-operation-ids: [getMetrics, getOpenAPI]
  overlay: {path: overlay.yaml}
additional-imports: [{alias: ., package: vigie/api/client}]
compatibility: {always-prefix-enum-values: true}
