// Package fullcodes keeps four bits of every dimension of a segment's vectors, and finds from them every row that may lie
// within a distance of a query. It serves long vectors, whose leading dimensions rule out too few rows.
//
// Append the rows to Codes, make a Probe of the query, and Scan. One goroutine appends. Any number may scan the rows
// that it has published to them. Nothing is fitted to the data, so there is nothing to store.
//
// # Why no row is lost
//
// A row x is coded as x̂ = s·c, with a step s and whole numbers c from -8 to 7, and keeps its error e = ‖x − x̂‖.
// A query q is rounded to q̂ = t·w, with whole numbers w from -127 to 127 and an error ‖q − q̂‖ = ρ‖q‖.
// The kernels compute the integer w·c exactly. By the Cauchy-Schwarz inequality, and since ‖x̂‖ ≤ ‖x‖ + e,
//
//	q·x = q̂·x̂ + (q − q̂)·x̂ + q·(x − x̂) ≤ t·s·(w·c) + ρ‖q‖(‖x‖ + e) + ‖q‖e.
//
// With 2‖q‖‖x‖ ≤ ‖q‖² + ‖x‖², this gives the bound that Scan tests:
//
//	‖q − x‖² ≥ (1 − ρ)(‖q‖² + ‖x‖²) − 2·t·s·(w·c) − 2(1 + ρ)‖q‖e.
//
// Rounding: zero is a code, so e ≤ ‖x‖ and ρ ≤ 1, and no term exceeds 4(‖q‖² + ‖x‖²). All are computed in float64.
// ‖x‖², e and the resulting distance are each rounded once to float32, which errs by 6·10⁻⁸ of the value.
// Adding 10⁻⁵ to ρ lowers the bound by ten times more than all those errors together. A row whose squared norm lies outside
// 10⁻²⁰ to 10²⁰, where float32 could underflow or overflow, always passes. Such a query gets no Probe.
package fullcodes
