// Package api serves Vigie's REST interface and the console. Call New with a node that has started, and then Serve.
//
// openapi.yaml is the contract. The types in api/client and the routes in api/gen are generated from it, and requests are
// checked against it. Permissions, audit kinds and size limits come from its x- extensions, and New fails if an operation lacks them.
//
// This package only connects the parts under api/internal. Package request is the middleware, access decides what a caller may see, and
// wire converts types. Seven packages serve one subject each, and never import each other: search, list,
// stop, feed, audit, account and upkeep.
package api
