// Package evalnames measures name search and name comparison on labelled files:
// recall of mated queries, false alerts of non-mated ones, F1 over labelled
// pairs, latency and throughput. Results are counts and shares: no name leaves
// the package, and errors give line numbers only.
//
// Files:
//
//	targets  id<TAB>name<TAB>birth, one name a line; lines of one id are names of
//	         one entry; birth may be empty
//	queries  name<TAB>id, or an empty id for a person who is on no list
//	pairs    CSV with the columns name1, name2 and is_match; with a column
//	         schema, only rows of schema Person count
//
// RunBench runs the sets of `make bench-names` on the labelled names of the test
// data, and RunLarge measures speed and memory on a long generated list.
//
// Empty lines and lines that begin with # are skipped in the first two. Where the first
// line names the columns, they may stand in another order, or be separated otherwise, as
// spreadsheets save them (package sheet).
//
// The code in plots.go draws the evaluation of name searches as SVG files.
//
// The code in fit*.go fits matcher/score's calibration of names and dates of birth to labelled data, and tests the fit on people and
// surname families that it did not see. The same folder gives the same bytes. The result holds counts, shares and LLRs; no name leaves the
// package, and errors name files and lines only.
//
// Mated pairs are a listed person's name and an alias (OFAC; UN, quality Good), name_bench's matching pairs, and regional names drawn by
// the counts of Senegal's officials and written again as a traveller's document may have them (orthography, typing error, order, a missing
// given name: see region.go). The others are names of two people drawn at random from the same set, and synthetic strangers against OFAC's
// list. name_bench's other pairs are made to mislead and are no random strangers; they are left out.
//
// The code in fitrealofac.go and fitrealpeople.go reads the names of real people that the matcher is fitted and measured on: West African
// public figures, and the persons on OFAC's list. None of the public figures is a suspect.
package evalnames
