package feedserve

import (
	"hash/crc32"
	"slices"
	"strconv"
	"strings"

	"vigie/watchlist"
)

// AddressHeader carries the home's addresses, parted by spaces.
const AddressHeader = "Vigie-Addresses"

// DigestAddress returns the short form of a header by which a post says that it need not hear it again.
func DigestAddress(header string) string {
	return strconv.FormatUint(uint64(crc32.ChecksumIEEE([]byte(header))), 36)
}

// maxDigests bounds a result of ListDigests: a post has at most eight addresses, and a digest at most seven characters.
const maxDigests = 8 * 8

// ListAddressDigests returns the short form in which a post tells its home which addresses it has.
func ListAddressDigests(addresses []string) string {
	return strings.Join(watchlist.Map(addresses, DigestAddress), ".")
}

// ReadAddressDigests returns what a post has sent if it can be a result of ListDigests, and otherwise "".
func ReadAddressDigests(text string) string {
	if len(text) > maxDigests || strings.Trim(text, "0123456789abcdefghijklmnopqrstuvwxyz.") != "" {
		return ""
	}
	return text
}

// listUnheldAddresses returns those of the home's addresses that are not among a post's digests.
func listUnheldAddresses(addresses []string, digests string) []string {
	known := strings.Split(digests, ".")
	return slices.DeleteFunc(slices.Clone(addresses), func(address string) bool { return slices.Contains(known, DigestAddress(address)) })
}

// MergeAddresses returns a post's addresses with the new ones of a header after them. If they are too many, those go that the home no
// longer names. A post that has none of the announced addresses reaches its home over another network, and takes nothing.
func MergeAddresses(own []string, header string) []string {
	announced := strings.Fields(header)
	isAnnounced := func(address string) bool { return slices.Contains(announced, address) }
	if !watchlist.ValidAddresses(announced) || !slices.ContainsFunc(own, isAnnounced) {
		return own
	}
	merged := slices.Clone(own)
	merged = watchlist.AppendMissing(merged, announced...)
	for !watchlist.ValidAddresses(merged) {
		oldest := slices.IndexFunc(merged, func(address string) bool { return !isAnnounced(address) })
		if oldest < 0 {
			return announced
		}
		merged = slices.Delete(merged, oldest, oldest+1)
	}
	return merged
}
