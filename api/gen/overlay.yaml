# What the generators needn't see: problems are decoded and written in one place
# each, and headers are set by the middleware. The contract itself keeps both.
overlay: 1.0.0
info: {title: code generation, version: 1.0.0}
actions:
  - {target: "$.paths.*.*.responses['400']", remove: true}
  - {target: "$.paths.*.*.responses['401']", remove: true}
  - {target: "$.paths.*.*.responses['403']", remove: true}
  - {target: "$.paths.*.*.responses['404']", remove: true}
  - {target: "$.paths.*.*.responses['408']", remove: true}
  - {target: "$.paths.*.*.responses['409']", remove: true}
  - {target: "$.paths.*.*.responses['410']", remove: true}
  - {target: "$.paths.*.*.responses['412']", remove: true}
  - {target: "$.paths.*.*.responses['413']", remove: true}
  - {target: "$.paths.*.*.responses['415']", remove: true}
  - {target: "$.paths.*.*.responses['422']", remove: true}
  - {target: "$.paths.*.*.responses['428']", remove: true}
  - {target: "$.paths.*.*.responses['429']", remove: true}
  - {target: "$.paths.*.*.responses['500']", remove: true}
  - {target: "$.paths.*.*.responses['503']", remove: true}
  - {target: "$.paths.*.*.responses['default']", remove: true}
  - {target: "$.paths.*.*.responses.*.headers", remove: true}
  - {target: "$.components.responses.*.headers", remove: true}
  # These are for other generators. Go sets the encoding by itself, and the calls take no parameters.
  - {target: "$.components.parameters.AcceptEncoding", remove: true}
  - {target: "$.paths['/v1/match'].post.parameters", remove: true}
  - {target: "$.paths['/v1/mrz/scan'].post.parameters", remove: true}
  - {target: "$.paths['/v1/photos/convert'].post.parameters", remove: true}
  - {target: "$.paths['/v1/audit/replays'].post.parameters", remove: true}
  - {target: "$.paths['/v1/entries/{entry}/faces/{face}/photo'].get.responses['200'].content['application/octet-stream']", remove: true}
  # A false and an absent flag differ here.
  - {target: "$.components.schemas.UserCreate.properties.must_change", update: {x-go-type-skip-optional-pointer: false}}
  - {target: "$.components.schemas.UserPatch.properties.must_change", update: {x-go-type-skip-optional-pointer: false}}
  - {target: "$.components.schemas.UserPatch.properties.disabled", update: {x-go-type-skip-optional-pointer: false}}
  # So do null, which clears a field, and an absent one.
  - {target: "$.components.schemas.UserPatch.properties.post", update: {x-go-type: json.RawMessage}}
  - {target: "$.components.schemas.UserPatch.properties.full_name", update: {x-go-type: json.RawMessage}}
  - {target: "$.components.schemas.UserPatch.properties.authority", update: {x-go-type: json.RawMessage}}
  # A threshold of 0 and an absent one differ.
  - {target: "$.components.schemas.ReplayRequest.properties.min_score", update: {x-go-type-skip-optional-pointer: false}}
  - {target: "$.components.schemas.ReplayRequest.properties.second_min_score", update: {x-go-type-skip-optional-pointer: false}}
  - {target: "$.components.schemas.ReplayRequest.properties.fmr", update: {x-go-type-skip-optional-pointer: false}}
  # A patch is applied as JSON.
  - {target: "$.components.schemas.EntryPatch", update: {x-go-type: "map[string]any"}}
  - {target: "$.components.schemas.Member.properties.reachable", update: {x-go-type-skip-optional-pointer: false}}
  - {target: "$.components.schemas.Member.properties.list_age_ms", update: {x-go-type-skip-optional-pointer: false}}
  - {target: "$.components.schemas.Member.properties.lag", update: {x-go-type-skip-optional-pointer: false}}
  - {target: "$.components.schemas.Member.properties.last_contact_ms", update: {x-go-type-skip-optional-pointer: false}}
  - {target: "$.components.schemas.Health.properties.connected", update: {x-go-type-skip-optional-pointer: false}}
  - {target: "$.components.schemas.Health.properties.calibration_current", update: {x-go-type-skip-optional-pointer: false}}
